import { performance } from 'node:perf_hooks';
import { TimelineBranch } from '../../engine/timeline/branch';
import { powerOff, powerOn } from '../../machine/power';
import { Simulation } from '../../simulation/simulation';
import type { World } from '../../world/world';
import type { Figure } from './figure';

const HOUR = 3_600_000;
const LOOKS = 200;

const COMMANDS = [
  'pcs property set stonith-enabled=false',
  'pcs resource create vip IPaddr2 ip=192.168.90.50',
  ...['a', 'b', 'c', 'd'].map((name) => `pcs resource create ${name} Dummy`),
];

/** Reconstructs instants across an hour in which a node fails and returns every five minutes. */
export async function scrubBench(cluster: World): Promise<Figure[]> {
  const simulation = Simulation.ofFork(cluster);
  const { runtime } = simulation;
  const branch = new TimelineBranch();
  branch.follow(runtime);
  const begin = runtime.world.now;
  for (const command of COMMANDS) await simulation.command('node1', command);
  for (let minute = 0; runtime.world.now < begin + HOUR; minute++) {
    const machine = `node${2 + (Math.floor(minute / 5) % 3)}`;
    if (minute % 5 === 1) runtime.transact((world) => powerOff(world, machine));
    if (minute % 5 === 3) runtime.transact((world) => powerOn(world, machine));
    await runtime.run(runtime.world.now + 60_000);
  }
  const times: number[] = [];
  for (let look = 0; look < LOOKS; look++) {
    // Steps of the golden ratio spread evenly over the hour.
    const time = begin + Math.round(HOUR * ((look * 0.618034) % 1));
    const start = performance.now();
    await branch.at(time, runtime);
    times.push(performance.now() - start);
  }
  times.sort((a, b) => a - b);
  return [
    {
      name: 'look at any instant of an hour, 99 of 100',
      unit: 'ms',
      value: times[Math.ceil(LOOKS * 0.99) - 1] as number,
      isCompared: true,
    },
    { name: 'worlds kept of the hour', unit: 'worlds', value: branch.worlds.length },
  ];
}
