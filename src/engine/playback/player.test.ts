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

function playerOf(...trials: string[]) {
  let now = 0;
  const player = new RecordingPlayer(
    trials.map((trial) => new Recording({ trial }, moments)),
    { now: () => now } as WallClock,
  );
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

test('recordings follow each other, show only recorded events, and stop on the last frame', () => {
  const { player, after } = playerOf('first', 'second');
  const histories = new Set(moments.map(({ history }) => history));
  const shown = new Set<string>();
  while (!player.view.over) {
    expect(histories.has(after(100).history)).toBe(true);
    shown.add(player.view.trial);
  }
  expect([...shown]).toEqual(['first', 'second']);
  expect(after(60_000)).toBe(moments.at(-1));
});

test('a player goes on where another has got to, but only in the same worlds', () => {
  const early = playerOf('first');
  early.after(1_500);
  const { player } = playerOf('first', 'second');
  player.resumeFrom(early.player);
  expect(player.view.track?.position).toBe(1_500);

  const other = new RecordingPlayer([new Recording({ trial: 'other' }, [...moments])], { now: () => 0 } as WallClock);
  other.resumeFrom(early.player);
  expect(other.view.track?.position).toBe(0);
});
