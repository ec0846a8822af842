import { afterEach, expect, test } from 'vitest';
import { ungradedNotes } from '../../../src/classroom/roster/roster';
import { checkResult } from '../../../src/engine/class/check';
import { handIn } from '../../../src/engine/class/hand-in';
import { recordLecture } from '../../../src/engine/class/lecture';
import { realWallClock } from '../../../src/engine/clock/wall-clock';
import { Engine } from '../../../src/engine/engine';
import { publicViewOf } from '../../../src/engine/feeds/public-view';
import { labCatalogue } from '../../../src/engine/labs/catalogue';
import { packBackup } from '../../../src/engine/persistence/backup';
import { ImportedLabs } from '../../../src/engine/persistence/imported-labs';
import { memoryStore } from '../../../src/engine/persistence/stores';
import { collectWork } from '../../../src/engine/portfolio/collect';
import { readPortfolio } from '../../../src/engine/portfolio/file';
import type { EngineNotice } from '../../../src/engine/protocol';
import { shareRun } from '../../../src/engine/replay/shared-run';
import { stageOf } from '../../../src/engine/replay/stage-of';
import { simulations } from '../../../src/engine/simulations';
import { answerSitting } from '../../../src/engine/sittings/requests';
import { sittingResult } from '../../../src/engine/sittings/result';
import { sealedEdition } from '../../../src/engine/sittings/sealed-edition';
import { SITTING_NOT_COPIED } from '../../../src/lab/format/sitting-key';
import { readFileIfThere } from '../../../src/machine/files';

const goal = (file: string) =>
  `  - {id: ${file}, text: ${file}, checks: [{probe: {machine: node1, run: test -f /root/${file}}, otherwise: missing}]}`;

const files = {
  'lab.yaml': `id: files
title: Files
world: ready
topology: {machines: [{name: node1}]}
machines: [node1]
minutes: 1
gradeAfterRestart: true
goals:
${['one', 'two', 'three'].map(goal).join('\n')}
`,
  'en.md': '# Files',
  'solution.sh': 'node1# touch one two three\n',
};

const PATIENT = { timeout: 30_000 };
const AUTHOR = { name: 'Student A' };
const engines: Engine[] = [];
afterEach(() => Promise.all(engines.splice(0).map((engine) => engine.close())));

/** A computer that opens the sitting with these entries, and adds its own to `record`. */
async function sit(entries: readonly unknown[] = [], lab = files, isSealed = true) {
  const record = {
    sitting: { id: 'S1' },
    paper: { id: 'files', files: isSealed ? await sealedEdition(lab, 7, () => Promise.reject()) : lab },
    seed: isSealed ? 0 : 7,
    entries: [...entries],
    isFinal: false,
  };
  const emit = (notice: EngineNotice) => {
    if (notice.kind !== 'sitting.input') return;
    record.entries.push(...JSON.parse(JSON.stringify(notice.entries)));
    record.isFinal ||= notice.isFinal;
  };

  const store = memoryStore();
  const options = { factory: simulations, labs: labCatalogue([], async () => ({})), store, world: 'bare' };
  const engine = new Engine({ ...options, wallClock: realWallClock(), seed: () => 1, emit });
  const labs = new ImportedLabs(engine, store);
  const stage = stageOf(engine, simulations);
  engines.push(engine);
  await engine.start(null, false);
  await answerSitting(labs, ['enter', record]);

  let terminal = 0;
  const read = (file: string) => readFileIfThere(engine.world.machines.node1!, `/root/${file}`);
  const type = async (line: string, made: string) => {
    await engine.openTerminal(++terminal, 'node1', 80, 24);
    await expect.poll(() => engine.terminals.states.at(-1), PATIENT).toBe('prompt');
    engine.notice({ kind: 'terminal.input', terminal, data: `${line}\r` });
    await expect.poll(() => read(made), PATIENT).toBeDefined();
  };
  const points = async (entries = record.entries) => {
    const result = await sittingResult({ id: 'S1', seed: 7, entries, endedAt: 0 }, lab, AUTHOR);
    return (await checkResult(result, lab, stage)).score.points;
  };
  return { engine, labs, stage, record, read, type, points };
}

test('a sitting outlasts the lab’s own limit, goes on elsewhere after an undo, and is graded from its journal', async () => {
  const first = await sit();
  await first.type('sleep 90; touch one', 'one');
  await first.type('touch three', 'three');
  await first.engine.undo();
  await first.type('touch notes', 'notes');

  const second = await sit(first.record.entries);
  expect(['one', 'three'].map(second.read)).toEqual(['', undefined]);
  await second.type('(sleep 60; touch two) & touch begun', 'begun');
  expect(await second.points()).toBe(2);

  // Work that is up to date is not replayed, and keeps its undo steps.
  await answerSitting(second.labs, ['enter', second.record]);
  expect(second.engine.persistence.checkpoints.count).toBe(1);
}, 120_000);

test('a locked sitting can’t be undone', async () => {
  const { engine, labs, type, read } = await sit();
  await type('touch one', 'one');
  await answerSitting(labs, ['setRunning', false]);

  expect(await engine.undo()).toBeNull();
  expect(read('one')).toBe('');
}, 120_000);

test('lab finish stops at a background job, and the result of a forced finish names it', async () => {
  const { engine, stage, record, type, read } = await sit();
  await type('(sleep 9000; touch two) & lab finish 2> said; touch asked', 'asked');
  expect(read('said')).toContain('node1: the rest of the background job (sleep 9000; touch two)');
  expect(engine.world.lab?.handedIn).toBeUndefined();

  await type('touch one; lab finish --force', 'one');
  await expect.poll(() => record.isFinal, PATIENT).toBe(true);
  const result = await sittingResult({ id: 'S1', seed: 7, entries: record.entries, endedAt: 0 }, files, AUTHOR);
  const verified = await checkResult(result, files, stage);

  expect(verified.score.points).toBe(1);
  expect(ungradedNotes({ source: '', text: '', verified }, 'en')).toEqual([
    'A background job on node1 was still running, and its rest is not graded.',
  ]);
}, 120_000);

test('an empty journal earns nothing, and a damaged one is refused', async () => {
  const { points } = await sit();
  expect(await points([])).toBe(0);
  for (const entry of [null, { branch: 3, kept: 0, input: [], end: { time: 0 } }])
    await expect(points([entry])).rejects.toMatchObject({ refused: { reason: 'start' } });
}, 120_000);

test('a sitting gives no copy, and no verdict before its review', async () => {
  const { engine, labs, stage, record, type, read, points } = await sit();
  await type('touch one; lab finish > said; touch two', 'said');
  await expect.poll(() => record.isFinal, PATIENT).toBe(true);
  expect(read('said')).not.toContain('missing');
  expect(await engine.undo()).toBeNull();
  expect(publicViewOf(engine).policy.phase).toBe('locked');
  expect(await points()).toBe(1);

  const copies = [packBackup(labs), shareRun(engine), recordLecture(engine, stage), handIn(engine, stage, 'A', false)];
  await Promise.all(copies.map((copy) => expect(copy).rejects.toThrow(SITTING_NOT_COPIED)));
  const { bytes } = await collectWork(labs, simulations, AUTHOR, null);
  expect(readPortfolio(bytes)).toMatchObject({ backups: [], results: [] });

  await answerSitting(labs, ['review', { ...record, paper: { id: 'files', files }, seed: 7 }]);
  const verdicts = () => publicViewOf(engine).lab?.verdicts.map(({ verdict }) => verdict);
  await expect.poll(verdicts, PATIENT).toEqual(['met', 'unmet', 'unmet']);

  await labs.add({ files });
  expect(read('one')).toBeUndefined();
}, 120_000);

test.each([
  ['sealed', true],
  ['whole, as in 1.2.0,', false],
])(
  'a paper that is sent %s earns the points for its values, latched goals and answers',
  async (_form, isSealed) => {
    const lab = {
      ...files,
      'en.md': 'Make file-{{number}}',
      'lab.yaml': `${files['lab.yaml']}
  - {id: own, text: own, checks: [{probe: {machine: node1, run: "test -f /root/file-{{number}}"}, otherwise: missing}]}
  - {id: once, text: once, latched: true, checks: [{holds: "file('node1', '/root/brief') != ''", otherwise: missing}]}
  - {id: asked, text: asked, checks: [{answer: "file('node1', '/root/brief') != '' ? 'there' : 'gone'", otherwise: wrong}]}
variables: {number: {from: 1, to: 99999}}
`,
    };
    const { engine, type, points } = await sit([], lab, isSealed);
    const [, name = ''] = engine.labSession.text('en', engine.world).split(' ');

    await type(`echo x > brief; lab answer asked there; sleep 2; touch ${name}`, name);
    await expect.poll(() => engine.world.lab?.reached, PATIENT).toHaveProperty('once');
    await type('rm -f brief; touch notes', 'notes');
    expect(await points()).toBe(3);
  },
  120_000,
);

test('a latched goal that waits for a sealed question earns its point', async () => {
  const { type, points } = await sit([], {
    ...files,
    'lab.yaml': `${files['lab.yaml']}
  - {id: asked, text: asked, checks: [{answer: "'there'", otherwise: wrong}]}
  - {id: then, text: then, latched: true, checks: [{holds: "reached('asked') && file('node1', '/root/brief') != ''", otherwise: missing}]}
`,
  });

  await type('lab answer asked there; touch answered', 'answered');
  await type('echo x > brief; sleep 2; rm -f brief; touch notes', 'notes');
  expect(await points()).toBe(2);
}, 120_000);

test('latched goals that wait for the last answer before the finish earn their points', async () => {
  const { engine, record, type, points } = await sit([], {
    ...files,
    'lab.yaml': `${files['lab.yaml']}
  - {id: asked, text: asked, checks: [{answer: "'there'", otherwise: wrong}]}
  - {id: then, text: then, latched: true, checks: [{holds: "reached('asked') && file('node1', '/root/brief') != ''", otherwise: missing}]}
  - {id: last, text: last, latched: true, checks: [{holds: "reached('then')", otherwise: missing}]}
`,
  });

  await type('echo x > brief; lab answer asked there; touch answered', 'answered');
  engine.notice({ kind: 'terminal.input', terminal: 1, data: 'lab finish\r' });
  await expect.poll(() => record.isFinal, PATIENT).toBe(true);
  expect(await points()).toBe(3);
}, 120_000);
