import { expect, test, vi } from 'vitest';
import type { EngineContext } from '../context';
import { fakeWorld } from '../testing';
import { Examiner, PAUSE_MS, STARTS_MAX } from './examiner';
import type { ExamRequest } from './protocol';
import { AHEAD_MS_MAX } from './same-cluster';
// Loaded here, so that no test has to wait for it.
import './start-run';

const PASSED = { attempt: { moments: [] }, explained: { id: 'ahead', verdict: 'passed' } };

/** An engine whose goals are met, with workers that answer only if `answers` is set. */
function setUp(answers = true, spareWorkers = 1) {
  let now = 0;
  const lab = { id: 'tiny', goals: [], exam: [{ id: 'ahead' }] };
  const view = { goals: [{ id: 'g', level: 'required' }], verdicts: [{ goal: 'g', verdict: 'met' }] };
  const engine = {
    lab: 'tiny',
    world: fakeWorld(),
    options: { wallClock: { now: () => now } },
    labSession: { view, lab: { id: 'tiny', variantFor: (): object | undefined => lab } },
    timeline: { log: { branch: {} } },
    persistence: { exam: null as object | null, checkpoints: { newest: {} } },
    terminals: { working: [] },
    loop: {},
  };
  const workers = { started: 0, running: 0 };
  const ask = async (request: ExamRequest) => {
    if (!answers) await new Promise(() => {});
    return 'prepare' in request ? { examined: request.prepare.world } : { outcome: PASSED as never };
  };
  const examiner = new Examiner(engine as unknown as EngineContext, {
    spareWorkers,
    lease() {
      workers.started++;
      workers.running++;
      return { workers: [ask], release: () => void workers.running-- };
    },
  });
  const wait = (ms: number) => {
    for (const end = now + ms; now < end; now += 250) examiner.watch();
  };
  const runAhead = async () => {
    wait(2 * PAUSE_MS);
    await vi.waitFor(() => expect(workers).toEqual({ started: 1, running: 0 }), 60_000);
  };
  return { engine, examiner, workers, wait, runAhead };
}

type Engine = ReturnType<typeof setUp>['engine'];

test('the test begins once the goals are met and the student pauses', () => {
  const { engine, examiner, workers, wait } = setUp(false);
  engine.labSession.view.verdicts = [];
  wait(2 * PAUSE_MS);
  engine.labSession.view.verdicts = [{ goal: 'g', verdict: 'met' }];
  for (let key = 0; key < 4; key++) {
    examiner.noteKey();
    wait(PAUSE_MS / 2);
  }
  expect(workers.started).toBe(0);
  wait(10 * PAUSE_MS);
  expect(workers.started).toBe(1);
});

test('nothing runs ahead in a hidden tab, or after a pass', () => {
  const { engine, examiner, workers, wait } = setUp(false);
  wait(2 * PAUSE_MS);
  examiner.setVisible(false);
  wait(2 * PAUSE_MS);
  expect(workers).toEqual({ started: 1, running: 0 });
  examiner.setVisible(true);
  wait(2 * PAUSE_MS);
  expect(workers).toEqual({ started: 2, running: 1 });

  engine.persistence.exam = { passed: true, faults: [] };
  engine.persistence.checkpoints.newest = {};
  wait(2 * PAUSE_MS);
  expect(workers).toEqual({ started: 2, running: 0 });
});

test.each([
  ['stops the test until the next pause if no core is spare', 0, { started: 2, running: 1 }],
  ['lets the test go on if cores are spare', 1, { started: 1, running: 1 }],
])('typing %s', (_, spareWorkers, afterPause) => {
  const { examiner, workers, wait } = setUp(false, spareWorkers);
  wait(2 * PAUSE_MS);
  examiner.noteKey();
  expect(workers.running).toBe(spareWorkers);
  wait(2 * PAUSE_MS);
  expect(workers).toEqual(afterPause);
});

test('typing keeps a result that is complete', async () => {
  const { examiner, workers, runAhead } = setUp(true, 0);
  await runAhead();
  examiner.noteKey();
  expect(await examiner.examine(() => {})).toEqual({ passed: true, faults: [PASSED.explained] });
  expect(workers.started).toBe(1);
});

test('a cluster that keeps changing by itself is given up', () => {
  const { engine, workers, wait } = setUp(false);
  for (let change = 0; change < 2 * STARTS_MAX; change++) {
    engine.world = { ...engine.world, name: `changed ${change}` };
    wait(2 * PAUSE_MS);
  }
  expect(workers).toEqual({ started: STARTS_MAX, running: 0 });
});

test('a result is used after the cluster has idled', async () => {
  const { engine, examiner, runAhead } = setUp();
  await runAhead();
  engine.world = { ...engine.world, now: engine.world.now + 30_000, sequence: engine.world.sequence + 9 };
  expect(await examiner.examine(() => {})).toEqual({ passed: true, faults: [PASSED.explained] });
});

const withWorld = (change: (world: Engine['world']) => object) => (engine: Engine) =>
  Object.assign(engine, { world: { ...engine.world, ...change(engine.world) } });

test.each<[string, (engine: Engine) => unknown]>([
  ['an edit', (engine) => Object.assign(engine.persistence.checkpoints, { newest: {} })],
  ['an undo', (engine) => Object.assign(engine.timeline.log, { branch: {} })],
  ['a lost node', withWorld(({ machines }) => ({ machines: { ...machines, node1: { power: 'off' } } }))],
  ['an answer', withWorld(() => ({ lab: { id: 'tiny', reached: {} } }))],
  ['a random draw', withWorld(() => ({ random: [9, 9, 9, 9] }))],
  ['a long time', withWorld(({ now }) => ({ now: now + AHEAD_MS_MAX + 1 }))],
])('a result is not used after %s, even before the next look at the work', async (_, change) => {
  const { engine, examiner, runAhead } = setUp();
  await runAhead();
  change(engine);
  // A test that starts over reads the lab again.
  engine.labSession.lab.variantFor = () => undefined;
  await expect(examiner.examine(() => {})).rejects.toThrow('no lab is open');
});
