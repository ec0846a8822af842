// The expectations come from `settling` and `gradeAfterRestart` in docs/reference/lab-yaml.md.
import { expect, test } from 'vitest';
import { Sandbox } from '../../simulation/scripts/sandbox';
import type { World } from '../../world/world';
import { readLab } from '../format/read-lab';
import { startWorld } from '../worlds/worlds';
import { runExam } from './exam';
import { settle } from './settle';
import { later } from './testing';
import { recordTrial } from './unscored-trials';

const IS_WRITTEN = `"file('node1', '/a') == 'a'"`;
const WRITE = 'printf a > /a';

const labWith = (settling: boolean) =>
  readLab('tiny', {
    'lab.yaml': `
id: tiny
title: T
world: bare
machines: [node1]
tolerated: all
goals: [{id: g, text: G, settling: '${settling}', checks: [{holds: ${IS_WRITTEN}, otherwise: Missing.}]}]
exam: [{id: t, title: T, expect: [{holds: ${IS_WRITTEN}, within: 1, text: Written.}]}]`,
    'en.md': 'a',
    'solution.sh': 'node1# true\n',
  });

async function after(command: string): Promise<World> {
  const sandbox = new Sandbox(await startWorld('bare', 1));
  await sandbox.type({ machine: 'node1', command });
  return sandbox.world;
}

test.each([
  { goal: 'is met', settling: true, command: WRITE, seconds: 0, passed: true },
  { goal: 'comes true while settling', settling: true, command: later(57, WRITE), seconds: 60, passed: true },
  { goal: 'is not settling', settling: false, command: later(57, WRITE), seconds: 0, passed: false },
  { goal: 'comes true too late', settling: true, command: later(600, WRITE), seconds: 120, passed: false },
])('the exam and its replay wait $seconds s for a goal that $goal', async ({ settling, command, seconds, passed }) => {
  const lab = labWith(settling);
  const world = await after(command);

  expect((await settle(lab, world)).now - world.now).toBe(seconds * 1000);
  expect(await runExam(lab, world)).toMatchObject({ passed, faults: passed ? [{ id: 't' }] : [] });
  expect((await recordTrial(lab, 't', world)).result.verdict).toBe(passed ? 'passed' : 'failed');
});

test.each([
  [WRITE, 'true', true],
  ['true', WRITE, false],
])('the exam tries what was handed in (%s), not the present (%s)', async (handedIn, present, passed) => {
  const lab = labWith(false);
  const world = {
    ...(await after(present)),
    lab: { id: lab.id, reached: {}, handedIn: await after(handedIn) },
  } as World;

  expect((await runExam(lab, world)).passed).toBe(passed);
  expect((await recordTrial(lab, 't', world)).result.verdict).toBe(passed ? 'passed' : 'failed');
});

test('with gradeAfterRestart, the machines are restarted once', async () => {
  const lab = { ...labWith(false), gradeAfterRestart: true };
  const world = await after(WRITE);
  const settled = await settle(lab, world);

  expect(settled.machines.node1?.bootedAt).toBeGreaterThan(world.now);
  expect((await settle(lab, settled)).now).toBe(settled.now);
});
