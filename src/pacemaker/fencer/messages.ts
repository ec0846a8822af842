/** Messages between the fencers of a partition. They are queued while corosync's token is missing. */
import { schedule } from '../../kernel/events';
import { plain } from '../../kernel/plain';
import { entryOf } from '../../kernel/records';
import type { FencerMessage } from '../../world/fencing';
import type { World } from '../../world/world';
import { hasPacemaker, type PacemakerMachine, partition } from '../peers';
import { fencerOf } from './registry';

declare module '../../kernel/events' {
  interface EventMap {
    /** A fencer's message arrives at a peer. A message to the sender itself also goes through corosync. */
    'fencer.message': { from: string; to: string; message: FencerMessage };
    /** A fencer with queued messages checks whether corosync's token is back. */
    'fencer.waited': { machine: string };
  }
}

const DELIVERY_MS = 2;
const TOKEN_POLL_MS = 100;

export function send(world: World, from: PacemakerMachine, to: string, message: FencerMessage): void {
  schedule(world, DELIVERY_MS, 'fencer.message', { from: from.name, to, message }, { machine: from.name });
}

/** Sends a message to every fencer in the partition, including the sender. Returns the recipients' machine names. */
export function broadcast(world: World, from: PacemakerMachine, message: FencerMessage): string[] {
  const members = partition(world, from.name).map((machine) => machine.name);
  for (const to of members) send(world, from, to, message);
  return members;
}

function canDeliver(machine: PacemakerMachine): boolean {
  const corosync = plain(machine.corosync);
  if (!corosync || corosync.frozenSince !== null) return false;
  const { state, tokenMissingSince, synchronizing } = corosync.totem;
  return state === 'operational' && tokenMissingSince === null && !synchronizing;
}

/**
 * Resolves the sender and recipient of a message. Returns null if either is gone, or if the message had to be queued.
 */
export function receive(
  world: World,
  payload: { from: string; to: string; message: FencerMessage },
): { from: PacemakerMachine; to: PacemakerMachine } | null {
  const from = entryOf(world.machines, payload.from);
  if (!hasPacemaker(from)) return null;
  if (!canDeliver(from)) {
    fencerOf(from).outbox.push({ to: payload.to, message: payload.message });
    awaitToken(world, from.name);
    return null;
  }
  const to = partition(world, from.name).find((machine) => machine.name === payload.to);
  return to ? { from, to } : null;
}

/**
 * Polls for corosync's token and then sends the queued messages. A late token returns without a new ring, so no event
 * announces it.
 */
export function awaitToken(world: World, name: string): void {
  const machine = entryOf(world.machines, name);
  if (!hasPacemaker(machine)) return;
  if (canDeliver(machine)) flushOutbox(world, machine);
  else if (machine.corosync?.totem.state === 'operational' && machine.corosync.frozenSince === null)
    schedule(world, TOKEN_POLL_MS, 'fencer.waited', { machine: name }, { machine: name, key: `fencer.waited:${name}` });
}

/** Sends the messages that were queued while corosync could not deliver them. */
export function flushOutbox(world: World, machine: PacemakerMachine): void {
  const { fencer } = machine.pacemaker;
  if (!fencer || fencer.outbox.length === 0) return;
  const waiting = plain(fencer.outbox);
  fencer.outbox = [];
  for (const { to, message } of waiting) send(world, machine, to, message);
}
