// Each test reproduces a row of docs/known-problems.md. When you fix the problem, delete its row and reverse its test.
import { expect, test } from 'vitest';
import { later, tinyLab } from '../../../src/lab/grading/testing';
import { runTrial } from '../../../src/lab/grading/trial';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { machinesOf } from '../machines';

test.each([
  ['misses a shell’s background job', '(sleep 5; echo a > /a) > /dev/null 2>&1 &', 'passed'],
  ['sees a timer', later(5, 'echo a > /a'), 'failed'],
])('a trial %s', async (_, command, verdict) => {
  const { run, simulation } = machinesOf(await startWorld('ready', 1));
  const absent = { holds: "file('node1', '/a') == ''", text: 'Absent.', within: 10 };
  const [trial] = tinyLab(undefined, { exam: [{ id: 't', title: 'T', expect: [absent] }] }).exam;

  await run('node1', command);

  expect((await runTrial(trial!, simulation.world)).verdict).toBe(verdict);
  expect(await run('node1', 'sleep 10; cat /a')).toBe('a\n');
});
