import { describe, expect, test } from 'vitest';
import { HOME_EXPERIMENT, SETUPS, type Setup } from '../../../src/course/home-experiment';
import { playScenario } from '../../../src/course/run';
import { framesOf } from '../../../src/engine/figures/frames';
import { recordingOf } from '../../../src/engine/figures/record';
import { frameAt, unpackFrames } from '../../../src/engine/figures/recording';
import { memoize } from '../../../src/kernel/memoize';
import { captionOf } from '../../../src/pages/student/home/caption';
import { Simulation } from '../../../src/simulation/simulation';
import type { World } from '../../../src/world/world';
import { HEAL, type } from './shop';

const run = memoize(async (setup: Setup) => {
  const { moments, end } = await playScenario(HOME_EXPERIMENT[setup]);
  const recording = recordingOf(framesOf(moments));
  // The page gets it as a file.
  const frames = unpackFrames(JSON.parse(JSON.stringify(recording)));

  return { moments, end, frames, last: frameAt(frames, recording.duration).view };
});

async function filesOn(world: World, machine: string): Promise<string[]> {
  const { stdout, status } = await Simulation.ofFork(world).command(machine, 'ls /var/www/html/orders');
  expect(status).toBe(0);
  return stdout.trim().split('\n');
}

const confirmedIn = ({ orders }: World) =>
  (orders?.orders ?? []).filter(({ outcome }) => outcome === 'confirmed').map(({ id }) => id);

async function storyOf(setup: Setup, part: 'verdict' | 'cause'): Promise<string[]> {
  const sentences = (await run(setup)).frames.map(({ view }) => captionOf(view, 'en')[part]);
  return sentences.filter((sentence, at) => sentence !== sentences[at - 1]);
}

test.each(SETUPS)('%s: each frame shows the files that a mounted disk has at that moment', async (setup) => {
  const { moments, frames } = await run(setup);
  let compared = 0;

  for (const { view } of frames.filter(({ view }) => !view.orders?.costs.isWaiting)) {
    const { world } = moments.findLast(({ world }) => world.now === view.clock.now) ?? moments[0];

    for (const { machine, written } of view.orders?.copies.filter(({ users }) => users.length > 0) ?? []) {
      expect(written).toEqual(await filesOn(world, machine));
      compared++;
    }
  }
  expect(compared).toBeGreaterThan(8);
});

describe('without fencing', () => {
  test('the verdict counts the confirmed orders that each disk lacks', async () => {
    const { end, last } = await run('unfenced');
    const lostByKeeping = async (machine: string) => {
      const files = await filesOn(end, machine);
      return confirmedIn(end).filter((id) => !files.includes(id)).length;
    };

    expect(captionOf(last, 'en')).toMatchObject({
      tone: 'bad',
      verdict: `Keep either copy, and lose ${await lostByKeeping('node1')} or ${await lostByKeeping('node2')} orders`,
    });
  });

  test('the captions follow the split', async () => {
    expect(await storyOf('unfenced', 'cause')).toEqual([
      'Nothing stops a node that falls silent.',
      'The nodes no longer hear each other.',
      'Each node thinks that the other is dead.',
    ]);
    expect((await storyOf('unfenced', 'verdict')).slice(1, 5)).toEqual([
      'Both disks hold the same 3 orders',
      'Customers are waiting',
      'One copy is missing 2 orders',
      'Keep either copy, and lose 1 or 3 orders',
    ]);
  });
});

describe('with fencing', () => {
  test('the survivor has every confirmed order, and the fenced node gets them when it returns', async () => {
    const { end, last } = await run('fenced');
    expect(captionOf(last, 'en')).toMatchObject({ tone: 'good', verdict: 'No order is lost' });
    expect(end.machines.node2?.power).toBe('off');
    expect(await filesOn(end, 'node1')).toEqual(confirmedIn(end));

    const later = Simulation.ofFork(end);
    await type(later, `${HEAL}\nhost# virsh start node2\nwait# 120\nnode1# pcs node standby\nwait# 30`);
    expect(await filesOn(later.world, 'node2')).toEqual(confirmedIn(end));
  });

  test('the captions follow the race, and tell how long an order was held', async () => {
    const { moments } = await run('fenced');
    const isHolding = ({ world }: { world: World }) =>
      world.orders?.orders.some(({ outcome }) => outcome === 'waiting');
    const held = moments.find(isHolding)?.world.now ?? Number.NaN;
    const answered = moments[moments.findLastIndex(isHolding) + 1]?.world.now ?? Number.NaN;

    expect(await storyOf('fenced', 'cause')).toEqual([
      'A node that falls silent is switched off.',
      'The nodes no longer hear each other.',
      'node2 is trying to switch node1 off.',
      'Each node is trying to switch the other off.',
      'node1 switched node2 off.',
      `node1 switched node2 off. Customers waited ${Math.round((answered - held) / 1000)} seconds.`,
    ]);
  });
});
