import { expect, test } from 'vitest';
import { experiment } from '../../src/analysis/diagnosis/experiment';
import { concealed } from '../../src/engine/feeds/concealment';
import { stripPhases } from '../../src/pages/student/timeline/strip-phases';
import { sceneOf } from '../../src/pages/student/topology/scene/scene';
import { sentenceOf } from '../../src/pages/student/topology/statements/sentence';
import type { World } from '../../src/world/world';
import { type Mishap, practiceRun } from './account-runs';

const CRASH: Mishap = { kind: 'power', machine: 'node1', action: 'crash' };
const SPLIT: Mishap = { kind: 'split', island: ['node1'] };
const typed = (command: string, machine = 'node1'): Mishap => ({ machine, command });
const UNFENCED = typed('pcs property set stonith-enabled=false');

/** The sentences of the 24 seconds after the last mishap, one a line. */
async function storyOf(...mishaps: Mishap[]) {
  const run = await practiceRun('pair');
  for (const mishap of mishaps) {
    await run.wait(15);
    await run.cause(mishap);
  }

  const sentences: string[] = [];
  for (let step = 0; step < 48; step++) {
    await run.wait(0.5);
    const view = run.view();
    const { tone, title } = sentenceOf(view, 'en');
    if (sentences.at(-1) !== `${tone}: ${title}`) sentences.push(`${tone}: ${title}`);
    expect(sentenceOf(view, 'ko').title).toMatch(/니다…?$/);
  }

  return { story: sentences.join('\n'), view: run.view(), run };
}

test('a crash is told from the unnoticed loss to the takeover, and the strip has its three phases', async () => {
  const { story, view } = await storyOf(CRASH);
  const phases = view.account ? stripPhases(view.account, view.clock.now, 'en') : [];

  expect(story).toMatch(/hasn’t noticed.*who is there.*node2 is fencing node1.*node1 was fenced, and node2 took over/s);
  expect(phases.sort((a, b) => a.from - b.from).map(({ label }) => label)).toEqual(['waiting', 'fencing', 'moved']);
});

test.each<[string, Mishap[], RegExp]>([
  ['a fence race', [SPLIT], /lost contact.*trying to fence each other/s],
  ['a split brain', [UNFENCED, SPLIT], /danger: node1 and node2 run .* at the same time$/],
  ['a takeover without fencing', [UNFENCED, CRASH], /plain: node2 took over after \d\.\d\ss$/],
  [
    'a killed server',
    [typed('killall -9 httpd')],
    /website has failed on node1, and nobody knows.*website failed earlier on node1$/s,
  ],
  ['a missing fence device', [typed('pcs stonith delete fence')], /Without a fence device.*$/],
  [
    'a cluster with nothing to protect',
    [typed('pcs resource delete web; pcs stonith delete fence')],
    /2 nodes have formed a cluster$/,
  ],
])('%s', async (_, mishaps, expected) => {
  expect((await storyOf(...mishaps)).story).toMatch(expected);
});

test('a fencing that keeps failing is told as failed, not as each new attempt', async () => {
  const { run } = await storyOf({ kind: 'fence', machine: 'node1', state: 'fails' }, CRASH);
  await run.wait(176);

  expect(sentenceOf(run.view(), 'en')).toEqual({
    tone: 'bad',
    title: 'Fencing node1 failed, and is being tried again',
  });
});

test('the news of a takeover gives way to a warning when the survivor has a problem', async () => {
  const { run } = await storyOf(CRASH);
  await run.wait(60);
  expect(sentenceOf(run.view(), 'en').title).toContain('took over');

  await run.cause(typed('kill -STOP $(pidof pacemaker-execd)', 'node2'));
  expect(sentenceOf(run.view(), 'en').title).toContain('node2 has a hung cluster daemon');
});

test('cutting the power of a second writer leaves its harm in the sentence and on the strip', async () => {
  const run = await practiceRun('san');
  for (const mishap of [UNFENCED, typed('killall -9 corosync'), CRASH]) {
    await run.cause(mishap);
    await run.wait(60);
  }

  const view = run.view();
  const phases = view.account ? stripPhases(view.account, view.clock.now, 'en') : [];
  expect(sentenceOf(view, 'en').title).toContain('check the data');
  expect(phases.map(({ tone }) => tone)).toContain('bad');
});

test('a server that answers from its cache is not shown as down, except in a drill', async () => {
  const run = await practiceRun('san');
  await run.cause({ kind: 'power', machine: 'node4', action: 'off' });
  await run.wait(15);

  const view = run.view();
  const phases = view.account ? stripPhases(view.account, view.clock.now, 'en') : [];
  const curl = await experiment(run.runtime.world, { machine: 'host', text: 'curl -fsS -m 1 http://192.168.90.200/' });
  expect(curl?.status).toBe(0);
  expect(phases.map(({ label }) => label)).toEqual(['writes stopped']);
  expect(sceneOf(view).clients).toMatchObject([{ targets: ['node1'], isServed: true }]);

  const { world } = run.runtime;
  const drill = concealed({ ...world, lab: { ...world.lab, locked: ['causes'] } } as World, view);
  expect(drill.account?.phases.map(({ isCached }) => isCached)).toEqual([undefined]);
});
