/** The load averages. As in Linux, they move every 5 s towards the number of tasks that run or wait for a disk. */

import { isPending, schedule } from '../kernel/events';
import type { Machine } from '../world/machine';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import { processesOf } from './process-records';

declare module '../kernel/events' {
  interface EventMap {
    /** Pacemaker's controller looks at the load. An idle machine has no such event. */
    'machine.load': { machine: string };
  }
}

const SAMPLE_MS: Millis = 5000;
const CHECK_MS: Millis = 30_000;

/** The share of the averages over 1, 5 and 15 minutes that is left after one sample. */
const DECAYS = [0.92, 0.9835, 0.9945];
/** What an idle machine's own daemons add. */
const IDLE = [0.02, 0.04, 0.01];

/** The number of the latest sample at a time. */
export const sampleAt = (time: Millis): number => Math.floor(time / SAMPLE_MS);

/** Engines may round `**` differently, and every one must give the same world. */
function power(base: number, exponent: number): number {
  if (exponent <= 0) return 1;

  const root = power(base, Math.floor(exponent / 2));
  return exponent % 2 === 0 ? root * root : root * root * base;
}

/** The tasks that count until the world changes. */
function lastingLoad(machine: Machine): number {
  return (machine.load ?? 0) + processesOf(machine).filter(({ state }) => state === 'D').length;
}

function averagesOf(world: World, machine: Machine): number[] {
  const target = lastingLoad(machine);
  const known = machine.loadAverages;
  if (known?.boot !== machine.boot) return DECAYS.map(() => target);

  const samples = sampleAt(world.now) - known.sample;
  return DECAYS.map((decay, at) => target + ((known.values[at] ?? 0) - target) * power(decay, samples));
}

/** The averages over 1, 5 and 15 minutes, as /proc/loadavg has them. */
export function loadAverages(world: World, machine: Machine): string[] {
  return averagesOf(world, machine).map((average, at) => (average + (IDLE[at] ?? 0)).toFixed(2));
}

export const loadOf = (world: World, machine: Machine): number => averagesOf(world, machine)[0] ?? 0;

/** Whether the load is worth another look: it is above that of one task, or on its way there. */
export const isLoaded = (world: World, machine: Machine): boolean =>
  Math.max(lastingLoad(machine), loadOf(world, machine)) > 1;

export function checkLoadLater(world: World, { name, power }: Machine): void {
  const key = `load:${name}`;
  if (power === 'running' && !isPending(world, key))
    schedule(world, CHECK_MS, 'machine.load', { machine: name }, { machine: name, key });
}

function store(world: World, machine: Machine, values: number[]): void {
  machine.loadAverages = { boot: machine.boot, sample: sampleAt(world.now), values };
}

/** Notes the averages so far. Call it before changing the machine's `load`, or a process record to or from state D. */
export function settleLoad(world: World, machine: Machine): void {
  store(world, machine, averagesOf(world, machine));
}

/** Carries a load that outlasts a boot into the new one. Its averages begin at 0, but a container shows its host's. */
export function restartLoad(world: World, machine: Machine): void {
  if (machine.load === undefined) return;

  if (machine.virtualization !== 'container') store(world, machine, [0, 0, 0]);
  checkLoadLater(world, machine);
}

/** Counts one task in the current sample. A command that waits for a disk calls it, since its wait isn't in the world. */
export function countBlockedTask(world: World, machine: Machine): void {
  const values = averagesOf(world, machine).map((average, at) => average + 1 - (DECAYS[at] ?? 1));
  store(world, machine, values);
  if (isLoaded(world, machine)) checkLoadLater(world, machine);
}
