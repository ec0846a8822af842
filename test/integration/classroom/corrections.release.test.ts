import { readFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { courseChanges } from '../../../src/classroom/gradebook/course-changes';
import { HISTORY_FILE, historyText } from '../../../src/classroom/gradebook/history-file';
import { gradeCommand } from '../../../src/cli/grade';
import { localGrader } from '../../../src/cli/grade/graders';
import { syllabusFiles } from '../../../src/course/syllabus/files';
import { readSyllabus } from '../../../src/course/syllabus/read';
import { checkResult } from '../../../src/engine/class/check';
import { earlierScore } from '../../../src/engine/class/earlier-score';
import { handIn } from '../../../src/engine/class/hand-in';
import { resume } from '../../../src/engine/class/resume';
import { realWallClock } from '../../../src/engine/clock/wall-clock';
import { Engine } from '../../../src/engine/engine';
import { labCatalogue } from '../../../src/engine/labs/catalogue';
import { ImportedLabs } from '../../../src/engine/persistence/imported-labs';
import { memoryStore } from '../../../src/engine/persistence/stores';
import { chooseWork } from '../../../src/engine/portfolio/carry-over';
import { collectWork } from '../../../src/engine/portfolio/collect';
import { answerPortfolio } from '../../../src/engine/portfolio/requests';
import { stageOf } from '../../../src/engine/replay/stage-of';
import { simulations } from '../../../src/engine/simulations';
import type { LabFiles } from '../../../src/lab/format/files';
import { packZip, unpackZip } from '../../../src/lab/format/pack';
import { readLab } from '../../../src/lab/format/read-lab';
import { readFileIfThere } from '../../../src/machine/files';
import { jsonLines, outputOf, temporaryFile } from '../../cases/quorate';
import { labFiles } from './computer';

vi.setConfig({ testTimeout: 600_000 });

const engines: Engine[] = [];
afterEach(() => Promise.all(engines.splice(0).map((engine) => engine.close())));

async function visit(first: LabFiles, name = 'Ann') {
  const store = memoryStore();
  const options = { factory: simulations, labs: labCatalogue([], async () => ({})), store, world: 'bare' };
  const engine = new Engine({ ...options, wallClock: realWallClock(), seed: () => 1, emit: () => {} });
  engines.push(engine);
  await engine.start(null, false);

  const labs = new ImportedLabs(engine, store);
  const stage = stageOf(engine, simulations);
  const read = (file: string) => readFileIfThere(engine.world.machines.node1!, `/root/${file}`);
  const open = async (files: LabFiles) => expect((await labs.add({ files, student: name })).problems).toEqual([]);
  let terminal = 0;
  await open(first);
  return {
    engine,
    stage,
    read,
    open,
    files: () => ['one', 'two'].filter((file) => read(file) !== undefined),
    rival: () => engine.persistence.progress.marks[engine.lab!]?.rival,
    handIn: () => handIn(engine, stage, name, true),
    save: async () => (await collectWork(labs, simulations, { name, sender: name }, null)).bytes,
    merge: (bytes: Uint8Array) => answerPortfolio(labs, simulations, ['merge', bytes, 'record']),
    async type(line: string) {
      await engine.openTerminal(++terminal, 'node1', 80, 24);
      engine.notice({ kind: 'terminal.input', terminal, data: `${line}; touch typed${terminal}\r` });
      await vi.waitUntil(() => read(`typed${terminal}`) === '', 300_000);
    },
  };
}

test('the same commands earn the same points, whether or not a student opens two corrections', async () => {
  const versions = [1, 2, 3].map((at) => unpackZip(readFileSync(`test/cases/instructors/printer-${at}.zip`)));
  const { id, solutions } = readLab(null, versions[0]!);
  const work: string[] = [];
  for (const name of ['Accepts', 'Declines']) {
    const student = await visit(versions[0]!, name);
    await student.type([...solutions[0]!.steps.map(({ command }) => command), 'sleep 30'].join('; '));
    if (name === 'Accepts') for (const files of versions.slice(1)) await student.open(files);
    work.push(temporaryFile(`${name}.json`, (await student.handIn()).file));
    await student.engine.close();
  }

  const entries = new Map<string, string>();
  const courses = versions.map((files) =>
    syllabusFiles(`{title: T, days: [{activities: [{lab: ${id}}]}]}`, new Map([[id, files]])),
  );
  for (const files of courses)
    for (const entry of courseChanges(entries, null, readSyllabus(files, []))) entries.set(...entry);
  const zip = temporaryFile('course.zip', packZip({ ...courses[2], [HISTORY_FILE]: historyText(entries) }));
  const grades = async (...options: string[]) => {
    const { stdout } = await outputOf(() =>
      gradeCommand(['--course', zip, ...work, '--json', '--jobs', '1', ...options], localGrader),
    );
    return jsonLines<{ activities: object[] }>(stdout).flatMap(({ activities }) => activities);
  };

  expect(await grades()).toMatchObject(work.map(() => ({ standing: 'passed', points: 4, of: 4 })));
  expect(await grades('--regrade')).toMatchObject(work.map(() => ({ standing: 'open', points: 2, of: 4 })));
});

test.each([true, false])(
  'of work in two versions both lines are kept, if the other is chosen: %s',
  async (takesRival) => {
    const home = await visit(labFiles('monday'));
    await home.type('touch one');
    const school = await visit(labFiles('monday', 'shorter'));
    await school.type('touch two');

    await school.merge(await home.save());
    expect([school.files(), school.rival()]).toEqual([['two'], home.engine.lab]);
    await chooseWork(school.engine, takesRival);
    await school.open(labFiles('monday', 'shorter'));
    expect([school.files(), school.rival()]).toEqual([[takesRival ? 'one' : 'two'], undefined]);

    await (takesRival ? school.engine.undo() : school.engine.openLab(home.engine.lab!));
    expect(school.files()).toEqual([takesRival ? 'two' : 'one']);
  },
);

test('work that went on in a corrected version comes back to a computer that has the old one open', async () => {
  const school = await visit(labFiles('monday'));
  await school.type('touch one');
  const home = await visit(labFiles('monday', 'shorter'));
  await home.merge(await school.save());
  await home.type('touch two');
  await vi.waitUntil(() => home.files().length === 2, 60_000);

  await school.merge(await home.save());
  expect([school.files(), school.rival()]).toEqual([['one', 'two'], undefined]);
});

test('an LMS’s code goes on in another browser after the goals have changed', async () => {
  const school = await visit(labFiles('monday'));
  await school.type('touch one');
  const home = await visit(labFiles('monday', 'shorter'));

  expect(await resume(home.engine, home.stage, (await school.handIn()).code)).toBe('resumed');
  expect(await home.handIn()).toMatchObject({ refused: null, score: { points: 1, of: 2 } });
});

const repeated = (files: LabFiles) => ({ ...files, 'before.sh': files['before.sh']!.repeat(2) });

test('a repeated start earns no goal by itself, and takes none from a student who did the work', async () => {
  const lab = { ...labFiles('monday'), 'before.sh': 'node1-2# test -f seen && touch one; touch seen\n' };
  const student = await visit(repeated(lab));
  const pointsAfter = async (line: string) => {
    await student.type(line);
    return (await checkResult(JSON.parse((await student.handIn()).file), lab, student.stage)).score.points;
  };

  expect(student.files()).toEqual(['one']);
  expect(await pointsAfter('true')).toBe(0);
  expect(await pointsAfter('touch one')).toBe(1);
});

test('work from a repeated start stays on that start in the corrected lab', async () => {
  const lab = { ...labFiles('monday'), 'before.sh': 'node1-2# echo line >> notes\n' };
  const student = await visit(repeated(lab));
  await student.type('sed -n 2p notes | grep line && touch one');
  await student.open(lab);

  const { file, refused } = await student.handIn();
  expect([student.files(), refused]).toEqual([['one'], null]);
  expect((await checkResult(JSON.parse(file), lab, student.stage, { regrade: true })).score.points).toBe(1);
});

test('a hand-in tells the better score by the goals before a stricter correction', async () => {
  const student = await visit(labFiles('monday'));
  const scores = async () => {
    const { score, file } = await student.handIn();
    return [score.points, await earlierScore(student.stage, file)];
  };

  await student.type('touch two');
  expect(await scores()).toEqual([1, null]);

  await student.open(labFiles('monday', 'stricter'));
  expect(await scores()).toEqual([1, null]);

  await student.type('touch one three');
  expect(await scores()).toEqual([2, { points: 3, of: 3, passed: true }]);
});
