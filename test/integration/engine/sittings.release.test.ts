import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { linkedLab } from '../../../src/drills/linked-lab';
import { realWallClock } from '../../../src/engine/clock/wall-clock';
import { Engine } from '../../../src/engine/engine';
import { labCatalogue } from '../../../src/engine/labs/catalogue';
import { finish } from '../../../src/engine/labs/finish';
import { changeLearner } from '../../../src/engine/labs/learners';
import { ImportedLabs } from '../../../src/engine/persistence/imported-labs';
import { memoryStore } from '../../../src/engine/persistence/stores';
import { captureLab } from '../../../src/engine/portfolio/capture';
import { simulations } from '../../../src/engine/simulations';
import type { LabFiles } from '../../../src/lab/format/files';
import { studentSeed } from '../../../src/lab/format/variables';

const labWith = (id: string, fields = '') => ({
  'lab.yaml': `id: ${id}
title: Host name
world: ready
topology: {machines: [{name: node1}]}
machines: [node1]
${fields}
goals:
  - {id: name, text: Name, checks: [{holds: "machines.node1.hostname == 'web1'", otherwise: missing}]}
`,
  'en.md': '# Host name',
  'solution.sh': 'node1# true\n',
});

const TIMED = 'minutes: 10\ngradeAfterRestart: true';
const LESSON = labWith('lesson');
const EXAM = labWith('exam', TIMED);
/** Like the mock exam, it has a seed in its world. */
const EXAM_WITH_VALUES = labWith('exam', `${TIMED}\nvariables: {colour: {oneOf: [red, green]}}`);
const KIM = studentSeed('Kim');
const PATIENT = { timeout: 60_000 };

afterEach(() => vi.restoreAllMocks());

async function openTab(store = memoryStore()) {
  const options = { factory: simulations, labs: labCatalogue([], async () => ({})), store, world: 'bare' };
  const engine = new Engine({ ...options, wallClock: realWallClock(), seed: () => 1, emit: () => {} });
  onTestFinished(() => engine.close());
  await engine.start(null, false);

  const labs = new ImportedLabs(engine, store);
  await labs.restore();

  return {
    engine,
    store,
    clock: () => vi.waitUntil(() => engine.examClock.endsAt, PATIENT),
    sittings: () => engine.persistence.progress.marks[engine.lab!]?.sittings,
    async open(files: LabFiles, student?: string) {
      expect((await labs.add({ files, student })).problems).toEqual([]);
      await engine.save();
    },
    async solve() {
      await engine.openTerminal(1, 'node1', 80, 24);
      engine.notice({ kind: 'terminal.input', terminal: 1, data: 'hostnamectl set-hostname web1\r' });
      await vi.waitUntil(() => engine.world.machines.node1?.hostname === 'web1', PATIENT);
    },
    async finish() {
      await finish(engine);
      await engine.act(() => engine.examClock.watch());
    },
    /** The results that a live class would get. */
    async capture(name: string) {
      const { results } = await captureLab(labs, simulations, { name }, engine.lab!);
      return results?.map(({ text }) => JSON.parse(text));
    },
    async close() {
      await engine.save();
      await engine.close();
    },
  };
}

type Tab = Awaited<ReturnType<typeof openTab>>;

async function reload(tab: Tab): Promise<Tab> {
  await tab.close();
  return openTab(tab.store);
}

test.each([
  ['an instructor’s exam', async () => EXAM],
  ['a drawn paper', () => linkedLab('exam-set-1-5-30-2')],
])('%s that follows another untouched lab keeps its learner and clock through a reload', async (_what, read) => {
  const first = await openTab();
  await first.open(await read(), 'Kim');
  const end = await first.clock();
  await first.open(LESSON, 'Kim');

  // An undo step that comes and goes leaves the lesson stored just as the exam would be.
  await first.engine.reset();
  await first.engine.save();
  await first.engine.undo();
  await first.engine.save();
  await first.open(await read(), 'Kim');

  const tab = await reload(first);
  expect(await tab.clock()).toBe(end);
  expect(tab.engine.persistence.learner).toBe(KIM);
  expect(tab.sittings()).toEqual({ [KIM]: 1 });
});

test.each<[string, LabFiles, (tab: Tab) => Promise<unknown>]>([
  ['a link', EXAM, ({ engine }) => changeLearner(engine, 'Kim')],
  ['a class', EXAM, (tab) => tab.capture('Kim')],
  ['a class, in an exam with values,', EXAM_WITH_VALUES, (tab) => tab.capture('Kim')],
])('a learner whom %s names keeps their clock and sittings', async (_what, files, name) => {
  const tab = await openTab();
  await tab.open(files);
  await tab.clock();
  await tab.finish();
  await tab.engine.reset();
  const end = await tab.clock();

  await name(tab);
  expect(await tab.clock()).toBe(end);

  await tab.solve();
  await tab.finish();
  expect(await tab.capture('Kim')).toMatchObject([{ sittings: 2, verdicts: { name: 'met' } }]);
});

test('an exam that another learner has left running holds back no result, and keeps its clock', async () => {
  const tab = await openTab();
  await tab.open(EXAM_WITH_VALUES, 'Lee');
  const end = await tab.clock();

  await tab.open(EXAM_WITH_VALUES, 'Kim');
  await tab.clock();
  await tab.solve();
  await tab.finish();
  expect(await tab.capture('Kim')).toMatchObject([{ verdicts: { name: 'met' } }]);
  expect(await tab.capture('Lee')).toEqual([]);

  await tab.open(EXAM_WITH_VALUES, 'Lee');
  expect(await tab.clock()).toBe(end);
});

test('work whose time ran out while the page was closed counts, even if the exam is started over at once', async () => {
  const first = await openTab();
  await first.open(EXAM, 'Kim');
  const end = await first.clock();
  await first.solve();
  await first.open(LESSON, 'Kim');
  const tab = await reload(first);

  vi.spyOn(Date, 'now').mockReturnValue(end + 1);
  const { engine } = tab;
  const exam = engine.labSession.catalogue.labs[0]!.id;
  // With its start at hand, the reset comes before the run loop has looked at the clock.
  await engine.startWorlds.of(exam);
  await engine.openLab(exam);
  await engine.reset();
  await tab.finish();

  expect(await tab.capture('Kim')).toMatchObject([{ verdicts: { name: 'met' } }]);
});

test('a reload before the finished exam is stored neither reopens it nor counts another sitting', async () => {
  const first = await openTab();
  await first.open(EXAM, 'Kim');
  await first.clock();
  await first.solve();
  await first.engine.save();

  // The marks are small, and reach the store before the world does.
  const { write } = first.store;
  first.store.write = (values) =>
    Object.keys(values).join() !== 'marks' ? Promise.reject(new Error('closed')) : write(values);
  await first.finish();
  await first.close();
  first.store.write = write;

  const tab = await openTab(first.store);
  await vi.waitUntil(() => tab.engine.world.lab?.handedIn, PATIENT);
  expect(tab.sittings()).toEqual({ [KIM]: 1 });
  expect(await tab.capture('Kim')).toMatchObject([{ verdicts: { name: 'met' } }]);

  await tab.engine.reset();
  const end = await tab.clock();
  expect(end).toBeGreaterThan(Date.now());
  expect(await (await reload(tab)).clock()).toBe(end);
});
