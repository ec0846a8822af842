/**
 * Trace points, at which code says that it has let an attempt through or refused it. They do nothing except during
 * `trace`, which repeats an attempt in a copy of a world. So they leave no mark on any world that is kept.
 */
import type { Machine } from '../world/machine';
import type { AttemptKind, Hop, Reason, Refusal, Stop } from '../world/refusal';
import type { World } from '../world/world';
import { Kernel } from './kernel';
import { entryOf } from './records';

/** A throwaway copy of a world, as a process on one of its machines sees it. */
export interface Copy {
  readonly world: World;
  readonly machine: Machine;
  transact<R>(change: (world: World, machine: Machine) => R): R;
}

export interface Attempt {
  readonly kind: AttemptKind;
  readonly target: string;
  /** Tells apart one command's attempts on the same target, such as logins at two portals. */
  readonly path?: string;
  /** Calls the code that decides the attempt, without waiting for anything. Returns whether it succeeds. */
  readonly repeat: (copy: Copy) => boolean;
}

/** Tracing is synchronous, so no other simulation can run while this is set. */
let current: { passed: Map<Hop, string>; stop?: Stop; wrongTurn?: Stop } | null = null;

export const isTracing = (): boolean => current !== null;

export const isRefused = (): boolean => current?.stop !== undefined;

export const hopOf = ({ reason }: Stop): Hop => reason.slice(0, reason.indexOf('.')) as Hop;

/** An attempt that goes on has got around any earlier refusal. */
export function tracePassed(hop: Hop, machine: string): void {
  if (!current) return;
  current.passed.set(hop, machine);
  current.stop = undefined;
}

/** Returns false, so that a check can end with it. */
export function traceRefused(reason: Reason, machine: string, subject: string, detail = ''): false {
  if (current) current.stop = { reason, machine, subject, detail };
  return false;
}

/** A hop has sent the attempt to the wrong machine. If it is refused later, this is the hop to repair. */
export function traceMisdirected(reason: Reason, machine: string, subject: string, detail: string): void {
  if (current) current.wrongTurn ??= { reason, machine, subject, detail };
}

function recording<T>(record: typeof current, work: () => T): T {
  const outer = current;
  current = record;
  try {
    return work();
  } finally {
    current = outer;
  }
}

/** Does something that is not on the attempt's way, such as asking a name server. */
export const untraced = <T>(work: () => T): T => recording(null, work);

/** Where an attempt from a machine stops. Undefined if it succeeds, or fails where there is no trace point. */
export function trace(world: World, from: string, attempt: Pick<Attempt, 'repeat'>): Refusal | undefined {
  const { passed, stop } = traceWay(world, from, attempt);
  return stop && { passed, stop };
}

/** The hops that an attempt from a machine passes, and where it stops, if it does. */
export function traceWay(
  world: World,
  from: string,
  { repeat }: Pick<Attempt, 'repeat'>,
): Pick<Refusal, 'passed'> & { readonly stop?: Stop } {
  if (entryOf(world.machines, from)?.power !== 'running') return { passed: [] };

  const record: typeof current = { passed: new Map() };
  const hasSucceeded = recording(record, () => repeat(copyOf(world, from)));
  const stop = record.stop && (record.wrongTurn ?? record.stop);
  const passed = [...record.passed].map(([hop, machine]) => ({ hop, machine }));
  if (hasSucceeded || !stop) return { passed };

  // An attempt with several connections may stop at a hop that an earlier one has passed.
  const end = passed.findIndex(({ hop }) => hop === hopOf(stop));
  return { passed: end < 0 ? passed : passed.slice(0, end), stop };
}

function copyOf(world: World, name: string): Copy {
  const kernel = new Kernel(world, {});
  const machineIn = ({ machines }: World) => entryOf(machines, name) as Machine;
  return {
    get world() {
      return kernel.world;
    },
    get machine() {
      return machineIn(kernel.world);
    },
    transact: (change) => kernel.transact((draft) => change(draft, machineIn(draft))),
  };
}
