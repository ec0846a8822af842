/** Messages between the fencers of a partition. They travel with corosync's token: while that is missing, they wait. */
import { schedule } from '../../kernel/events';
import { plain } from '../../kernel/plain';
import { entryOf } from '../../kernel/records';
import type { FencerMessage } from '../../world/fencing';
import type { World } from '../../world/world';
import { hasPacemaker, type PacemakerMachine, partition } from '../peers';
import { fencerOf } from './registry';

declare module '../../kernel/events' {
  interface EventMap {
    /** A fencer's message has come to another (or to itself, which takes the same way). */
    'fencer.message': { from: string; to: string; message: FencerMessage };
    /** A fencer with waiting messages looks whether the token is back. */
    'fencer.waited': { machine: string };
  }
}

const TRAVEL = 2;
const LOOK_MS = 100;

export function send(world: World, from: PacemakerMachine, to: string, message: FencerMessage): void {
  schedule(world, TRAVEL, 'fencer.message', { from: from.name, to, message }, { machine: from.name });
}

/** To every fencer of the partition, the sender included. Gives the machines. */
export function broadcast(world: World, from: PacemakerMachine, message: FencerMessage): string[] {
  const members = partition(world, from.name).map((machine) => machine.name);
  for (const to of members) send(world, from, to, message);
  return members;
}

function carries(machine: PacemakerMachine): boolean {
  const corosync = plain(machine.corosync);
  if (!corosync || corosync.frozenSince !== null) return false;
  const { state, tokenMissingSince, synchronizing } = corosync.totem;
  return state === 'operational' && tokenMissingSince === null && !synchronizing;
}

/** The receiver of a message that has arrived; null: it waits for the next ring, or its receiver is gone. */
export function receive(
  world: World,
  payload: { from: string; to: string; message: FencerMessage },
): { from: PacemakerMachine; to: PacemakerMachine } | null {
  const from = entryOf(world.machines, payload.from);
  if (!hasPacemaker(from)) return null;
  if (!carries(from)) {
    fencerOf(from).outbox.push({ to: payload.to, message: payload.message });
    awaitToken(world, from.name);
    return null;
  }
  const to = partition(world, from.name).find((machine) => machine.name === payload.to);
  return to ? { from, to } : null;
}

/** A token that is only late comes back without a new ring, and nobody tells of that. */
export function awaitToken(world: World, name: string): void {
  const machine = entryOf(world.machines, name);
  if (!hasPacemaker(machine)) return;
  if (carries(machine)) sendWaiting(world, machine);
  else if (machine.corosync?.totem.state === 'operational' && machine.corosync.frozenSince === null)
    schedule(world, LOOK_MS, 'fencer.waited', { machine: name }, { machine: name, key: `fencer.waited:${name}` });
}

/** There is a new ring: what has waited is sent. */
export function sendWaiting(world: World, machine: PacemakerMachine): void {
  const { fencer } = machine.pacemaker;
  if (!fencer || fencer.outbox.length === 0) return;
  const waiting = plain(fencer.outbox);
  fencer.outbox = [];
  for (const { to, message } of waiting) send(world, machine, to, message);
}
