/**
 * Says which states count as the same. A key has what decides a recovery: power, membership, roles, failures, the state
 * of storage, and roughly when each timer is due. Each subsystem supplies its part, in its own state-key.ts.
 *
 * A key that is too coarse can hide a finding, but can't invent one: each finding is played again without merging.
 */

import { isAwaited } from '../analysis/recovery/events';
import { quorumKey } from '../corosync/state-key';
import { hashKey, keyPart } from '../kernel/state-key';
import { networkKey } from '../network/state-key';
import { pacemakerKey } from '../pacemaker/state-key';
import { replicationKey } from '../servers/postgresql/state-key';
import { storageKey } from '../storage/state-key';
import type { Machine } from '../world/machine';
import type { Millis } from '../world/time';
import type { World } from '../world/world';

/** The steps widen with the time: a second at first, 2 s at 10 s, and 10 s at a minute. */
const roughly = (ms: Millis): number => Math.round(6 * Math.log1p(Math.max(0, ms) / 5000));

const machineKey = keyPart((machine: Machine) => {
  const { power, powerControl, shutdown, pacemaker, jobs } = machine;
  // States are compared only after the second action, when nothing can thaw a machine any more.
  if (power === 'paused') return [power, powerControl];
  return [
    [power, powerControl, shutdown, jobs.length, networkKey(machine.network)],
    quorumKey(machine),
    pacemaker && pacemakerKey(pacemaker),
    storageKey(machine),
    replicationKey(machine.processes),
  ];
});

/** What counts up from a time instead of waiting for an event. */
function agesOf({ sbd, pacemaker }: Machine, now: Millis): number[] {
  const since = [
    ...(sbd ? [sbd.starvingSince, ...Object.values(sbd.troubled)] : []),
    ...(pacemaker?.executor.running ?? []).map(({ repeated, startedAt }) => (repeated ? null : startedAt)),
    ...(pacemaker?.fencer?.runs ?? []).map(({ startedAt }) => startedAt),
  ];
  return since.flatMap((time) => (time ? roughly(now - time) : []));
}

/** What a run knows beyond its world. */
interface Context {
  /** Machines that stay off, so that their links no longer matter. */
  readonly dead: readonly string[];
  /** The time of the next step, if one is left. */
  readonly due?: Millis;
  readonly facts: unknown;
}

/** In a longer wait, a monitor would have its turn. */
const IDLE_MAX_MS = 5000;

export function stateKey(world: World, { dead, due, facts }: Context): number {
  const { queue, faults, machines, watch } = world;
  const timers = queue.filter((event) => isAwaited(world, event));
  // Times count from the end of the present wait, so it makes no difference how much of that is left.
  const now = Math.min(...[timers[0]?.time, due, world.now + IDLE_MAX_MS].flatMap((time) => time ?? []));
  const links = faults.filter(({ from, to }) => !dead.some((name) => name === from || name === to));
  return hashKey(
    [
      JSON.stringify([dead, facts, due && roughly(due - now)]),
      timers.map(({ type, machine, time }) => `${type}${machine}${roughly(time - now)}`).sort(),
      links.map(({ network, from, to }) => `${network}${from}${to}`).sort(),
      Object.entries(watch?.active ?? {}).sort(),
      Object.values(machines).map((machine) => [machineKey(machine), agesOf(machine, now)]),
    ].join('|'),
  );
}
