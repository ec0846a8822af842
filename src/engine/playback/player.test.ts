import { beforeAll, expect, test } from 'vitest';
import { injectFault } from '../../faults/inject';
import { keepMoment } from '../../lab/grading/moments';
import { startWorld } from '../../lab/worlds/worlds';
import { Simulation } from '../../simulation/simulation';
import type { World } from '../../world/world';
import type { WallClock } from '../clock/wall-clock';
import { RecordingPlayer } from './player';
import { Recording } from './recording';

let moments: [World, ...World[]];

beforeAll(async () => {
  const { runtime } = Simulation.ofFork(await startWorld('after-practice-trio', 1));
  moments = [runtime.world];
  runtime.onLeave = (world) => keepMoment(moments, world);
  runtime.transact((world) => injectFault(world, { kind: 'power', machine: 'node1', action: 'off' }));
  await runtime.run(runtime.world.now + 30_000);
});

function playerOf(trial: string) {
  let now = 0;
  const player = new RecordingPlayer(new Recording({ trial }, moments), { now: () => now } as WallClock);
  const after = (ms: number) => {
    now += ms;
    return player.world;
  };
  return { player, after };
}

test('the healthy start leads to a fault of the same instant, so that the outage has a beginning', () => {
  const { player } = playerOf('power');
  expect(player.leadingTo(player.world)).toEqual([]);
  player.step();
  expect(player.world).toBe(moments[1]);
  expect(player.leadingTo(player.world)).toEqual([moments[0]]);
});

test('time passes between two events, a quarter as fast in slow motion, and not while paused', () => {
  const passed = ([0, 0.25, 1] as const).map((speed) => {
    const { player, after } = playerOf('power');
    player.step();
    player.setSpeed(speed);
    return after(200).now - moments[0].now;
  }) as [number, number, number];
  expect(passed[0]).toBe(0);
  expect(passed[2] / passed[1]).toBeCloseTo(4, 0);
});

test('a recording shows only recorded events, and stops on its last frame', () => {
  const { player, after } = playerOf('power');
  const histories = new Set(moments.map(({ history }) => history));

  while (!player.view.over) expect(histories.has(after(100).history)).toBe(true);

  expect(after(60_000)).toBe(moments.at(-1));
});
