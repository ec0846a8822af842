import { expect, it } from 'vitest';
import { readLab } from '../format/read-lab';
import { labWorld } from '../worlds/lab-world';
import { followHints } from './follow-hints';

const count = "size(file('node1', '/root/steps'))";

/** Follows hints, each a condition and a command, towards ten lines in /root/steps. */
async function follow(...hints: [when: string, type: string][]) {
  const yaml = JSON.stringify({
    id: 'tiny',
    title: 'T',
    world: 'bare',
    machines: ['node1'],
    goals: [{ id: 'ten', text: 'G', checks: [{ holds: `${count} == 10`, otherwise: 'O' }] }],
    hints: hints.map(([when, type]) => ({
      goal: 'ten',
      when,
      nudge: 'N',
      diagnosis: 'D',
      command: { machine: 'node1', type },
    })),
  });
  const lab = readLab('tiny', { 'lab.yaml': yaml, 'en.md': 'a', 'solution.sh': 'node1# true\n' });
  return followHints(lab, await labWorld(lab, 1, async () => lab), 0);
}

it('gives up soon on hints that undo each other', async () => {
  const { typed, stuck } = await follow([`${count} == 0`, 'echo > /root/steps'], [`${count} == 1`, 'rm /root/steps']);

  expect(stuck).not.toBeNull();
  expect(typed).toBe(6);
});

it('follows a hint that is needed again after each step', async () => {
  const steps = Array.from({ length: 10 }, (_, at): [string, string] => [
    `${count} == ${at}`,
    `echo >> /root/steps; echo ${at} > /root/unsaved`,
  ]);

  expect(await follow(["file('node1', '/root/unsaved') != ''", 'rm /root/unsaved'], ...steps)).toEqual({
    typed: 19,
    stuck: null,
  });
});
