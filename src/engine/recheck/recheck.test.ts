import { afterEach, expect, test, vi } from 'vitest';
import type { LabFiles } from '../../lab/format/files';
import { readFileIfThere } from '../../machine/files';
import { handIn } from '../class/hand-in';
import { RefusalError } from '../class/refusal';
import { realWallClock } from '../clock/wall-clock';
import { Engine } from '../engine';
import { publicViewOf } from '../feeds/public-view';
import { labCatalogue } from '../labs/catalogue';
import { finish } from '../labs/finish';
import { ImportedLabs } from '../persistence/imported-labs';
import { memoryStore } from '../persistence/stores';
import type { WorldStore } from '../persistence/world-store';
import { branchesOf } from '../replay/input-log';
import { stageOf } from '../replay/stage-of';
import { simulations } from '../simulations';
import { checkWork } from './check-work';
import type { Rechecker } from './order';

const PATIENCE_MS = 60_000;

const goal = (id: string) =>
  `  - {id: ${id}, text: ${id}, checks: [{probe: {machine: node1, run: test -f /root/${id}}, otherwise: missing}]}`;
const labWith = (fields = '', goals = ['one', 'two']): LabFiles => ({
  'lab.yaml': `id: notes\ntitle: Notes\nworld: bare\nmachines: [node1]\n${fields}\ngoals:\n${goals.map(goal).join('\n')}\n`,
  'en.md': '# Notes',
  'solution.sh': 'node1# touch one two\n',
});

const engines: Engine[] = [];
afterEach(() => Promise.all(engines.splice(0).map((engine) => engine.close())));

/** `check` stands in for the worker, which by default replays in this thread. */
async function visit(store: WorldStore, check?: Rechecker) {
  const rechecker = vi.fn<Rechecker>(check ?? ((order) => checkWork(structuredClone(order), stage)));
  const options = { factory: simulations, labs: labCatalogue([], async () => ({})), store, world: 'bare', rechecker };
  const engine = new Engine({ ...options, wallClock: realWallClock(), seed: () => 1, emit: () => {} });
  const stage = stageOf(engine, simulations);
  const labs = new ImportedLabs(engine, store);
  engines.push(engine);
  await engine.start(null, false);
  await labs.restore();

  const mark = () => engine.persistence.progress.marks[engine.lab!];
  return {
    engine,
    labs,
    stage,
    rechecker,
    mark,
    notice: () => publicViewOf(engine).recheck,
    finding: () => vi.waitUntil(() => mark()?.recheck?.finding, PATIENCE_MS),
    async type(line: string, made: string) {
      if (engine.terminals.states.length === 0) await engine.openTerminal(1, 'node1', 80, 24);
      await vi.waitUntil(() => engine.terminals.states[0] === 'prompt', PATIENCE_MS);
      engine.notice({ kind: 'terminal.input', terminal: 1, data: `${line}\r` });
      await vi.waitUntil(() => readFileIfThere(engine.world.machines.node1!, `/root/${made}`) === '', PATIENCE_MS);
    },
    /** Waits until a check would have begun. */
    async rest() {
      const { labSession, persistence } = engine;
      await vi.waitUntil(() => labSession.graded && !labSession.isBusy && persistence.isRestored, PATIENCE_MS);
      engine.recheck.watch();
      await engine.save();
    },
    async leave() {
      await engine.save();
      await engine.close();
    },
  };
}

interface EarlierWork {
  readonly files?: LabFiles;
  readonly made?: string;
  /** What the command amounts to today. */
  readonly today?: string;
  readonly prepare?: (engine: Engine) => void;
}

/** A store as an earlier release left it, in which `touch` has made a file. */
async function storedEarlier({ files = labWith(), made = 'one', today = 'touch', prepare }: EarlierWork) {
  const store = memoryStore();
  const before = await visit(store);
  expect((await before.labs.add({ files })).problems).toEqual([]);
  await before.type(`touch ${made}`, made);
  await before.rest();
  prepare?.(before.engine);
  await before.leave();
  expect(before.rechecker).not.toHaveBeenCalled();

  const way = (await store.read('way'))!;
  for (const branch of branchesOf(way.moment)) {
    Object.assign(branch, { release: '1.4.0' });
    for (const { deed } of branch.entries)
      if (deed.kind === 'keys') Object.assign(deed, { data: deed.data.replace('touch', today) });
  }
  await store.write({ way });
  return store;
}

test('work that still replays is checked once, without a word', async () => {
  const store = await storedEarlier({});
  const first = await visit(store);
  expect([await first.finding(), first.notice()]).toEqual(['verified', null]);
  await first.leave();

  const second = await visit(store);
  await second.rest();
  expect(second.rechecker).not.toHaveBeenCalled();
});

test('work that no longer replays is told on opening, until that is read, and keeps all it has', async () => {
  const store = await storedEarlier({ today: 'false' });
  const first = await visit(store);
  await first.finding();
  expect(first.notice()).toBe('unverified');
  expect((await handIn(first.engine, first.stage, 'Kim', true)).refused?.reason).toBe('unverified');
  await first.leave();

  const second = await visit(store);
  await second.rest();
  expect(second.notice()).toBe('unverified');
  second.engine.recheck.markRead();
  await second.leave();

  const third = await visit(store);
  await third.type('touch two', 'two');
  await vi.waitUntil(() => third.mark()?.met === 2, PATIENCE_MS);
  await third.rest();
  expect([third.notice(), third.engine.persistence.checkpoints.count]).toEqual([null, 2]);
  expect([...second.rechecker.mock.calls, ...third.rechecker.mock.calls]).toEqual([]);
});

test('starting over ends the notice, and the best mark stays', async () => {
  const { engine, finding, notice, mark } = await visit(await storedEarlier({ today: 'false' }));
  await finding();
  await engine.reset();
  await vi.waitUntil(() => mark()?.met === 0, PATIENCE_MS);

  expect([notice(), mark()?.best?.points]).toEqual([null, 1]);
});

test('a difference that no goal shows yet is told when one does', async () => {
  const { type, finding, notice } = await visit(await storedEarlier({ made: 'draft', today: 'false' }));
  expect(await finding()).toBe('verified');

  await type('mv draft one', 'one');
  await expect.poll(notice, { timeout: PATIENCE_MS }).toBe('unverified');
});

test('a running exam is not checked until it is finished', async () => {
  const files = labWith('minutes: 60\ngradeAfterRestart: true');
  const { engine, rest, rechecker, finding } = await visit(await storedEarlier({ files, today: 'false' }));
  await rest();
  expect(rechecker).not.toHaveBeenCalled();

  await finish(engine);
  expect(await finding()).toBe('unverified');
});

test('a replay that runs out of time is unknown, and is not repeated', async () => {
  const store = await storedEarlier({ today: 'false' });
  const expired = () => ({
    onWorld() {
      throw new RefusalError('time');
    },
  });
  const first = await visit(store, async (order) => checkWork(order, (await visit(memoryStore())).stage, expired));
  expect([await first.finding(), first.notice()]).toEqual(['unknown', null]);
  await first.leave();

  const second = await visit(store);
  await second.rest();
  expect(second.rechecker).not.toHaveBeenCalled();
});

test.each([
  ['a closed page', () => new Promise<never>(() => {})],
  ['a crash', () => Promise.reject(new Error('the worker has crashed'))],
])('a replay that %s cuts short says nothing, and begins again at the next visit', async (_, check) => {
  const store = await storedEarlier({ today: 'false' });
  const first = await visit(store, check);
  await first.rest();
  await first.rest();
  expect([first.rechecker.mock.calls.length, first.notice()]).toEqual([1, null]);
  await first.leave();

  expect(await (await visit(store)).finding()).toBe('unverified');
});

test('a test that was passed and fails today is told, and a new test lowers no mark', async () => {
  const trial = '{id: up, title: Up, weight: 1, expect: [{text: Up, within: 5, holds: "!machines.node1.running"}]}';
  const text = { en: 'Up', ko: 'Up' };
  const prepare = (engine: Engine) =>
    engine.recordExam({
      passed: true,
      faults: [{ id: 'up', title: text, verdict: 'passed', detail: text, watchedMs: 0 }],
    });
  const store = await storedEarlier({ files: labWith(`exam: [${trial}]`, ['one']), prepare });
  const { engine, finding, notice, mark, rest } = await visit(store);
  await finding();
  expect(notice()).toBe('fails-test');

  expect((await engine.exam()).passed).toBe(false);
  await rest();
  engine.persistence.mark(engine.labSession.view, engine.timeline.log.branch);
  expect(mark()).toMatchObject({ done: true, examPassed: true, best: { points: 2, of: 2, passed: true } });
});
