import { expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import { play } from '../../../src/lab/prover/play';
import { obstaclesToLeave } from '../../../src/lab/steps/enter';

test("stopping the demonstration's target doesn't count as restoring node4", { timeout: 240_000 }, async () => {
  const course = labCatalogue();
  const slides = await course.load('whole-course--iscsi--slides');
  const steps = slides.lab.solutions[0]?.steps ?? [];
  const restore = steps.findIndex(({ command }) => command.includes('--logout'));
  const stop = { line: 1, machine: 'node4', user: 'root', command: 'systemctl stop target' };
  const worlds = await play(slides.lab, await slides.start(1), [...steps.slice(0, restore), stop]);

  const obstacles = await obstaclesToLeave(slides.lab, await course.lab('whole-course--iscsi'), worlds.at(-1)!);
  expect(obstacles.map(({ reason }) => reason?.en)).toEqual([expect.stringContaining('saveconfig.json')]);
});
