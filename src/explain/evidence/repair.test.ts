import { expect, test } from 'vitest';
import { readLab } from '../../lab/format/read-lab';
import { startWorld } from '../../lab/worlds/worlds';
import { explain } from '../explain';
import { remedyOf } from '../report';
import { Replay } from '../work/replay';

const SOLUTION = "node1# mkdir /opt/site\nnode1# echo '#!/bin/sh' > /opt/site/run\n";

/** The author's hint is shorter than the solution, so the search prefers it. */
async function nextStep(hint: string, solution: string): Promise<string[]> {
  const file = {
    id: 'site',
    title: 'Site',
    world: 'bare',
    machines: ['node1'],
    goals: [{ id: 'page', text: 'Page', succeeds: 'node1# test -e /opt/site/run' }],
    hints: [{ goal: 'page', nudge: 'N', diagnosis: 'D', command: { machine: 'node1', type: hint } }],
  };
  const lab = readLab(null, { 'lab.yaml': JSON.stringify(file), 'en.md': 'a', 'solution.sh': solution });
  const work = await Replay.of(lab, { start: await startWorld('bare', 1), lines: [] });
  const explanation = (await explain(work, { goal: 'page' })) ?? expect.unreachable('nothing fails');

  expect(explanation.cause?.kind).toBe('next');
  return remedyOf(explanation).commands.map(({ text }) => text);
}

const install = (mode: number) => `install -D -m ${mode} /usr/bin/true /opt/site/run`;

test.each([
  ['adds no weakness', 755, SOLUTION, [install(755)]],
  ['adds a weakness that stays', 777, SOLUTION, []],
  ['adds one that a later step removes', 777, `${SOLUTION}node1# chmod 755 /opt/site/run\n`, [install(777)]],
])('the next step of unfinished work, if it %s', async (_, mode, solution, offered) => {
  expect(await nextStep(install(mode), solution)).toEqual(offered);
});
