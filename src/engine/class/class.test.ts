import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { labPrint } from '../../lab/format/files';
import { labRevision } from '../../lab/format/revision';
import { realWallClock } from '../clock/wall-clock';
import { Engine } from '../engine';
import { labCatalogue } from '../labs/catalogue';
import { ImportedLabs } from '../persistence/imported-labs';
import { memoryStore } from '../persistence/stores';
import type { WorldStore } from '../persistence/world-store';
import { stageOf } from '../replay/stage-of';
import { simulations } from '../simulations';
import { checkResult } from './check';
import { readAs } from './code';
import { codesIn, piecesOf } from './code-text';
import { type HandedIn, handIn } from './hand-in';
import { lectureSchema, readLecture, recordLecture } from './lecture';
import { orRefused } from './refusal';
import { printOf, type Result, resultSchema, sealed } from './result';
import { resume } from './resume';
import type { Run } from './run';

const both = (text: string) => `{ ko: ${text}, en: ${text} }`;
const goal = (id: string, run: string, more = '') =>
  `  - { id: ${id}, text: ${both(id)}, ${more} checks: [{ probe: { machine: node1, run: "${run}" }, otherwise: ${both('missing')} }] }`;

const FILES = {
  'lab.yaml': `id: notes
title: ${both('Notes')}
world: bare
machines: [node1]
variables: { number: { from: 1, to: 9999 } }
goals:
${goal('note', 'test -f /root/note', 'weight: 2,')}
${goal('once', 'test -f /root/once', 'latched: true,')}
${goal('never', 'test -f /root/{{number}}', 'latched: true, level: extended,')}
`,
  'ko.md': '메모',
  'en.md': 'Notes',
  'solution.sh': 'node1# touch note once {{number}}\n',
};

const engines: Engine[] = [];
const PATIENT = { timeout: 60_000 };
const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
const stage = (engine: Engine) => stageOf(engine, simulations);

async function visit(store: WorldStore = memoryStore(), files = FILES): Promise<Engine> {
  const labs = labCatalogue([], async () => ({}));
  const engine = new Engine({
    factory: simulations,
    labs,
    store,
    wallClock: realWallClock(),
    world: 'bare',
    seed: () => 1,
    emit: () => {},
  });
  engines.push(engine);
  await engine.start(null, false);
  expect((await new ImportedLabs(engine, store).add({ files, student: '학생 1' })).problems).toEqual([]);
  return engine;
}

async function type(engine: Engine, line: string): Promise<void> {
  if (engine.terminals.states.length === 0) await engine.openTerminal(1, 'node1', 80, 24);
  await vi.waitFor(() => expect(engine.terminals.states[0]).toBe('prompt'), PATIENT);
  for (const data of `${line}\r`) {
    engine.notice({ kind: 'terminal.input', terminal: 1, data });
    await pause(3);
  }
  await pause(30);
  await vi.waitFor(() => expect(engine.terminals.states[0]).toBe('prompt'), PATIENT);
}

async function leave(engine: Engine): Promise<void> {
  await pause(100);
  await vi.waitFor(() => expect(engine.persistence.autosave.view.state).toBe('saved'), PATIENT);
  await engine.persistence.flush(engine.lab);
  await engine.close();
}

let student: Engine;
let instructor: Engine;
let handed: HandedIn;

const check = (text: string) =>
  orRefused(async () => checkResult(readAs(resultSchema, text), FILES, stage(instructor)));

beforeAll(async () => {
  const store = memoryStore();
  const first = await visit(store);
  await type(first, 'touch once');
  await vi.waitFor(() => expect(first.world.lab?.reached.once).toBeDefined(), PATIENT);
  await type(first, 'rm -f once; lab hint; lab grade > grade');
  await type(first, 'touch mistake');
  await first.undo();
  await first.fault({ kind: 'power', machine: 'node2', action: 'off' });
  await type(first, 'touch undone-tomorrow');
  await leave(first);
  student = await visit(store);
  await student.persistence.restore(student.lab);
  await student.undo();
  await student.labSession.hint(student.world, null, 0);
  await type(student, 'echo 안녕 | tee note');
  await student.exam();
  await leave(student);
  student = await visit(store);
  handed = await handIn(student, stage(student), '학생 1', true);
  instructor = await visit();
}, 120_000);

afterAll(() => Promise.all(engines.map((engine) => engine.close())));

describe('a result', PATIENT, () => {
  test('replays after undo, reloads, hints, a fault and the exam, as a file and as a code', async () => {
    expect(handed.refused).toBeNull();
    const steps = [
      'touch once',
      'rm -f once; lab hint; lab grade > grade',
      'node2: power off',
      'echo 안녕 | tee note',
    ].map((text) => ({ text }));
    for (const text of [handed.file, handed.code])
      expect(await check(text)).toMatchObject({ score: { points: 3, of: 4, passed: true }, steps, otherValues: false });
  });

  test('under another name is the same run, with values that are not that name’s', async () => {
    const [own, copy] = [
      await check(handed.code),
      await check((await handIn(student, stage(student), '학생 2', false)).code),
    ];
    expect(own).toMatchObject({ runId: expect.any(String) });
    expect(copy).toMatchObject({ runId: 'runId' in own && own.runId, otherValues: true });
  });

  const last = (run: Run) => run.legs.at(-1) as Run['legs'][number];
  const home = ['machines', 'node1', 'root', 'entries', 'root', 'entries'];
  test.each<[string, (result: Result, run: Run) => unknown]>([
    ['verdicts', (result) => Object.assign(result.verdicts, { never: 'met' })],
    [
      'verdicts',
      (result, run) => {
        result.verdicts.never = 'met';
        last(run).log.push([0, { kind: 'reached', lab: run.start.lab ?? '', goals: ['never'] }]);
      },
    ],
    ['unverified', (result) => Object.assign(result, { release: '0.1.0', verdicts: { never: 'met' } })],
    ['altered-lab', (result) => Object.assign(result, { revision: 'other', verdicts: { invented: 'met' } })],
    [
      'patch',
      (_, run) => Object.assign(last(run), { patches: [{ op: 'add', path: ['lab', 'reached', 'never'], value: 1 }] }),
    ],
    [
      'patch',
      (_, run) =>
        Object.assign(last(run), { patches: [{ op: 'replace', path: [...home, 'note', 'content'], value: '' }] }),
    ],
    ['start', (_, run) => Object.assign(run.start, { lab: null, world: 'ready' })],
    ['log', (_, run) => last(run).log.push([0, { kind: 'close', terminal: 9 }])],
    ['other-lab', (result) => Object.assign(result, { lab: 'acl' })],
    ['release', (result) => Object.assign(result, { format: 3 })],
    ['unreadable', (result) => Object.assign(result, { format: 2 })],
    ['unreadable', (result) => Object.assign(result, { format: undefined })],
    ['unreadable', (_, run) => Object.assign(run, { legs: [] })],
  ])('is refused for its %s, even with a new seal', async (reason, edit) => {
    const result: Result = JSON.parse(handed.file);
    edit(result, result.run as Run);
    expect(await check(JSON.stringify(sealed(result)))).toMatchObject({ refused: { reason } });
  });

  test('is refused when its name was edited, or its code cut off', async () => {
    expect(await check(handed.file.replace('학생 1', '학생 3'))).toMatchObject({ refused: { reason: 'edited' } });
    for (const text of [handed.code.slice(0, 300), '', 'null', 'QR1..Q'])
      expect(await check(text)).toMatchObject({ refused: { reason: 'unreadable' } });
  });

  test('of an easier lab is refused, whatever fingerprint it shows', async () => {
    const easier = { ...FILES, 'lab.yaml': FILES['lab.yaml'].replaceAll('test -f', 'test ! -f') };
    const engine = await visit(memoryStore(), easier);
    const { file, score } = await handIn(engine, stage(engine), 'x', false);
    expect(score.passed).toBe(true);
    expect(await check(file)).toMatchObject({ refused: { reason: 'altered-lab' } });
    const disguised = sealed({ ...JSON.parse(file), labPrint: labPrint(FILES), revision: labRevision(FILES) });
    expect(await check(JSON.stringify(disguised))).toMatchObject({ refused: { reason: 'verdicts' } });
  });

  test('earns nothing for a goal that the log merely notes as reached', async () => {
    const result: Result = JSON.parse(handed.file);
    const run = result.run as Run;
    last(run).log.push([0, { kind: 'reached', lab: run.start.lab ?? '', goals: ['never'] }]);
    delete result.verdicts.never;
    expect(await check(JSON.stringify(sealed(result)))).toMatchObject({ score: { points: 3, of: 4 } });
  });

  test('is regraded on request after the instructor has corrected a check', async () => {
    const corrected = { ...FILES, 'lab.yaml': FILES['lab.yaml'].replace('/root/{{number}}', '/root/once') };
    const grade = (regrade: boolean) => checkResult(JSON.parse(handed.file), corrected, stage(instructor), { regrade });
    expect(await grade(false)).toMatchObject({ score: { points: 3 }, gradedBy: { kind: 'equivalent' } });
    // The file existed only for a while, and the log does not mention the goal.
    expect(await grade(true)).toMatchObject({ score: { points: 4 }, gradedBy: { kind: 'regraded', lost: [] } });
  });

  test('of an imported world is refused, and the student is told', async () => {
    const engine = await visit();
    await engine.replace(student.simulation.closed(), 'import');
    const imported = await handIn(engine, stage(engine), 'x', true);
    for (const told of [imported, await check(imported.file)])
      expect(told).toMatchObject({ refused: { reason: 'start' } });
  });

  test('goes on at another computer', async () => {
    const engine = await visit();
    await resume(engine, stage(engine), handed.code);
    await type(engine, 'date >> note');
    expect(await handIn(engine, stage(engine), 'x', true)).toMatchObject({ refused: null, score: { points: 3 } });
  });

  test('is offered at a computer with other work, and replaces that only when chosen', async () => {
    const engine = await visit();
    const points = async () => (await handIn(engine, stage(engine), 'x', false)).score.points;
    await type(engine, 'touch note');
    expect([await resume(engine, stage(engine), handed.code), await points()]).toEqual(['conflict', 2]);
    expect([await resume(engine, stage(engine), handed.code, true), await points()]).toEqual(['resumed', 3]);
    expect(await resume(engine, stage(engine), handed.code)).toBe('nothing-new');
    await engine.undo();
    expect(await points()).toBe(2);
  });

  test('is found in a quoted mail, and in the columns of a report', () => {
    expect(codesIn(`Here it is:\n> ${handed.code.replace(/.{71}/g, '$&\r\n> ')}. Thanks`)).toEqual([handed.code]);
    expect(codesIn(`name,${piecesOf(handed.code).join(',fill-in,')}\nnext`)).toEqual([handed.code]);
  });
});

test('a lecture has each step with its output and its world, and its lab without the solution', PATIENT, async () => {
  const store = memoryStore();
  const follower = await visit(store, { ...FILES, 'lab.yaml': FILES['lab.yaml'].replace('id: notes', 'id: other') });
  const code = await recordLecture(student, stage(student));
  const { scenes, worlds, difference } = await readLecture(code, stage(follower), async (files) => {
    await new ImportedLabs(follower, store).add({ files });
  });

  const { files, worldPrint } = readAs(lectureSchema, code);
  expect(Object.keys(files ?? {}).sort()).toEqual(['en.md', 'ko.md', 'lab.yaml']);
  expect([printOf(worlds.at(-1)), difference]).toEqual([worldPrint, undefined]);
  expect(scenes.map(({ machine }) => machine)).toEqual(['node1', 'node1', null, 'node1']);
  expect(scenes[3]?.output).toMatch(/^안녕\r\n/);
  expect(worlds.map(({ machines }) => machines.node2?.power)).toEqual(['running', 'running', 'running', 'off', 'off']);
});

test('undo in a shell with another HISTFILE doesn’t get the result refused', PATIENT, async () => {
  const engine = await visit();
  await type(engine, 'HISTFILE=/root/typed; touch note');
  await type(engine, 'touch mistake');
  await engine.undo();
  expect(await handIn(engine, stage(engine), 'x', true)).toMatchObject({ refused: null, score: { points: 2 } });
});
