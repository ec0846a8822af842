import { afterEach, expect, test, vi } from 'vitest';
import { csvOf } from '../../../src/classroom/roster/csv';
import { rosterOf } from '../../../src/classroom/roster/roster';
import { checkResult } from '../../../src/engine/class/check';
import { readAs } from '../../../src/engine/class/code';
import { handIn } from '../../../src/engine/class/hand-in';
import { resultSchema } from '../../../src/engine/class/result';
import { realWallClock } from '../../../src/engine/clock/wall-clock';
import { Engine } from '../../../src/engine/engine';
import { publicViewOf } from '../../../src/engine/feeds/public-view';
import { labCatalogue } from '../../../src/engine/labs/catalogue';
import { finish } from '../../../src/engine/labs/finish';
import { ImportedLabs } from '../../../src/engine/persistence/imported-labs';
import { memoryStore } from '../../../src/engine/persistence/stores';
import { stageOf } from '../../../src/engine/replay/stage-of';
import { simulations } from '../../../src/engine/simulations';
import { readFileIfThere } from '../../../src/machine/files';

const goal = (id: string, topic: string, weight: number, holds: string) =>
  `  - {id: ${id}, topic: ${topic}, weight: ${weight}, text: ${id}, checks: [{holds: "${holds}", otherwise: missing}]}`;

const labWith = (fields: string) => ({
  'lab.yaml': `id: restart
title: Restart
world: ready
topology: {machines: [{name: node1}]}
machines: [node1]
minutes: 10
gradeAfterRestart: true
passMark: 60
${fields}
topics: [{id: names, title: Names}, {id: firewall, title: Firewall}]
goals:
${goal('name', 'names', 3, "machines.node1.hostname == 'web1'")}
${goal('http', 'firewall', 1, "'http' in machines.node1.firewall.runtime")}
${goal('nfs', 'firewall', 1, "'nfs' in machines.node1.firewall.runtime")}
`,
  'en.md': '# Restart',
  'solution.sh': 'node1# true\n',
});

const PATIENT = { timeout: 60_000 };
const engines: Engine[] = [];
afterEach(() => vi.restoreAllMocks());
afterEach(() => Promise.all(engines.splice(0).map((engine) => engine.close())));

async function open(files: ReturnType<typeof labWith>, store = memoryStore()) {
  const options = { factory: simulations, labs: labCatalogue([], async () => ({})), store, world: 'bare' };
  const engine = new Engine({ ...options, wallClock: realWallClock(), seed: () => 1, emit: () => {} });
  engines.push(engine);
  await engine.start(null, false);
  expect((await new ImportedLabs(engine, store).add({ files })).problems).toEqual([]);
  await engine.openTerminal(1, 'node1', 80, 24);
  let count = 0;
  /** Types a line and returns its output. */
  const type = async (line: string) => {
    const done = `/root/said${++count}`;
    const output = () => readFileIfThere(engine.world.machines.node1!, done);
    engine.notice({ kind: 'terminal.input', terminal: 1, data: `{ ${line}; } &>/root/o; mv /root/o ${done}\r` });
    await expect.poll(output, PATIENT).toBeDefined();
    return output();
  };
  return { engine, type, store };
}

test('work is graded when it is finished, after a restart, and the instructor gets the same points by topic', async () => {
  const files = labWith('freeWaits: true');
  const { engine, type } = await open(files);
  await type('hostnamectl set-hostname web1; firewall-cmd --add-service=http; sleep 900');
  await type('firewall-cmd --permanent --add-service=nfs');
  expect(await type('lab grade')).toMatch(/^This lab is graded when you have finished.*\nTime left: (9|10):\d\d\n$/);
  await finish(engine);
  await type('firewall-cmd --permanent --add-service=http');
  expect(await type('lab grade')).toContain(
    '[unmet] http\n    missing\n[met] nfs\nNames: 3 / 3\nFirewall: 1 / 2\nScore: 4 / 5\nPass mark: 60%\nPassed\n',
  );
  await expect.poll(() => engine.persistence.progress.marks[engine.lab!]?.done, PATIENT).toBe(true);

  const stage = stageOf(engine, simulations);
  const { file } = await handIn(engine, stage, 'A', true);
  const verified = await checkResult(readAs(resultSchema, file), files, stage);
  expect(verified.score).toEqual({ points: 4, of: 5, passed: true });
  const roster = rosterOf([{ source: 'a.json', text: file, verified }]);
  expect(csvOf([], roster, 'en', verified.topics)).toMatch(/"Names","Firewall"\r\n.*,3,1\r\n$/);
}, 120_000);

test("an exam that hides causes gives no verdict on the cluster's health until it is finished", async () => {
  const { engine } = await open(labWith('locked: [causes]'));
  await expect.poll(() => engine.examClock.endsAt, PATIENT).toBeDefined();
  expect(publicViewOf(engine).health.state).toBe('withheld');

  await finish(engine);
  expect(publicViewOf(engine).health.state).toBe('no-cluster');
}, 120_000);

test('without free waits a long command uses up the time, and too few points do not pass', async () => {
  const { type } = await open(labWith(''));
  await type('firewall-cmd --permanent --add-service={http,nfs}; sleep 900; hostnamectl set-hostname web1');
  expect(await type('lab finish')).toContain('Score: 2 / 5\nPass mark: 60%\nNot passed\n');
}, 120_000);

test('an exam ends by the real clock, whatever is paused, undone, reset or reloaded', async () => {
  const files = labWith('freeWaits: true');
  const first = await open(files);
  await expect.poll(() => first.engine.examClock.endsAt, PATIENT).toBeDefined();
  const endsAt = first.engine.examClock.endsAt!;
  for (const speed of [0, 60] as const) first.engine.setSpeed(speed);
  await first.engine.step();
  expect(first.engine.loop.view.speed).toBe(1);
  await first.type('hostnamectl set-hostname web2');
  await first.engine.undo();
  await first.engine.reset();
  await first.engine.save();
  await first.engine.close();

  const now = vi.spyOn(Date, 'now').mockReturnValue(endsAt - 60_000);
  const { engine, type } = await open(files, first.store);
  await expect.poll(() => engine.examClock.endsAt, PATIENT).toBeDefined();
  expect(engine.examClock.endsAt).toBe(endsAt);
  expect(await type('hostnamectl set-hostname web1; lab grade')).toContain('Time left: 1:00');
  now.mockReturnValue(endsAt);
  await expect.poll(() => engine.world.lab?.handedIn, PATIENT).toBeDefined();
  now.mockRestore();
  const stage = stageOf(engine, simulations);
  const { file } = await handIn(engine, stage, 'A', true);
  expect((await checkResult(readAs(resultSchema, file), files, stage)).score.points).toBe(3);
}, 120_000);

test('neither undo nor a fork takes the finish of an exam back, and a reset begins a new attempt', async () => {
  const { engine, type } = await open(labWith('freeWaits: true'));
  await expect.poll(() => engine.examClock.endsAt, PATIENT).toBeDefined();
  const before = engine.world.now;
  await type('hostnamectl set-hostname web1; sleep 30');
  await type('lab finish');
  for (let times = 0; times < 3; times++) await engine.undo();
  await engine.look('present', before + 10_000);
  await engine.fork();
  expect(engine.world.lab?.handedIn?.machines.node1?.hostname).toBe('web1');

  const later = Date.now() + 3_600_000;
  await expect.poll(() => engine.persistence.checkpoints.count, PATIENT).toBe(0);
  vi.spyOn(Date, 'now').mockReturnValue(later);
  await engine.reset();
  await expect.poll(() => engine.examClock.endsAt, PATIENT).toBeGreaterThan(later + 590_000);
}, 120_000);

test('redo does not lead from a finished exam into an attempt that was left', async () => {
  const { engine, type } = await open(labWith('freeWaits: true'));
  await type('lab finish');
  await engine.reset();
  expect(await engine.undo()).toBe('reset');

  expect(await engine.redo()).toBeNull();
  expect(engine.world.lab?.handedIn).toBeDefined();
}, 120_000);

test("a copy of an exam is practice, and shows no grades while this browser's attempt runs", async () => {
  const { engine, type } = await open(labWith(''));
  await expect.poll(() => engine.examClock.endsAt, PATIENT).toBeDefined();
  const { endsAt } = engine.examClock;
  const copy = await engine.act(() => engine.simulation.closed());
  await engine.replace(copy, 'import');
  await engine.openTerminal(1, 'node1', 80, 24);
  await finish(engine);
  expect(engine.world.lab?.handedIn).toBeUndefined();
  expect(await type('sleep 900; lab grade')).toContain('A copy can’t be graded');
  await expect.poll(() => engine.labSession.view?.isOver, PATIENT).toBe(true);
  expect(publicViewOf(engine).policy).toMatchObject({ kind: 'exam', delivery: 'copy' });
  expect(publicViewOf(engine).lab).toMatchObject({ withheld: 'copy', isOver: false, verdicts: [] });

  for (let times = 0; times < 2; times++) await engine.undo();
  expect(engine.examClock.endsAt).toBe(endsAt);
  await finish(engine);
  await expect.poll(() => engine.persistence.progress.hasExamAt(engine.lab!, Date.now()), PATIENT).toBe(false);
  await engine.replace(copy, 'import');
  await engine.openTerminal(1, 'node1', 80, 24);
  expect(await type('lab finish')).toContain('Score: 0 / 5');
}, 120_000);
