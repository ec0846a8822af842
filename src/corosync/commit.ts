/** A new ring's commit token on lossy or slow links, where it may take seconds or never get round. */
import { schedule } from '../kernel/events';
import { plain } from '../kernel/plain';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import { hopsOf, isIntact, rotationTime } from './hops';
import { type Form, send } from './messages';
import { type CorosyncMachine, clusterDaemons, type Daemon, draftOf } from './nodes';
import { startTokenTimers } from './token';

declare module '../kernel/events' {
  interface EventMap {
    /** The commit token is at the representative, and has to go round `rotations` more times. */
    'corosync.commit': { machine: string; form: Form; rotations: number };
  }
}

/** On delayed links, a membership was logged this many rotations after the nodes could agree on it. */
const COMMIT_ROTATIONS = 6;

/** Sends the commit token on its way. The members must have stopped their consensus timers. */
export function beginCommit(world: World, machine: CorosyncMachine, members: readonly Daemon[], form: Form): void {
  for (const member of members) {
    const draft = draftOf(world, member);
    const { totem } = draft.corosync;
    if (totem.state === 'gather') totem.counters.commitEntered++;
    totem.state = 'commit';
    totem.highestSequence = Math.max(totem.highestSequence, form.ring.sequence);
    startTokenTimers(world, draft, world.now);
  }
  scheduleRotation(world, machine, form, COMMIT_ROTATIONS, 0);
}

function scheduleRotation(world: World, { name }: Daemon, form: Form, rotations: number, delay: Millis): void {
  const options = { key: `corosync.commit/${name}`, machine: name };
  schedule(world, delay, 'corosync.commit', { machine: name, form, rotations }, options);
}

/** Passes the commit token round once more. If that fails for too long, the members' token timers end the attempt. */
export function continueCommit(world: World, machine: CorosyncMachine, form: Form, rotations: number): void {
  if (machine.corosync.totem.state !== 'commit') return;

  const { tokenRetransmit } = machine.corosync.settings.totem;
  const ring = clusterDaemons(world, machine).filter(
    ({ corosync }) => form.members.includes(corosync.nodeId) && corosync.totem.state === 'commit',
  );
  if (ring.length !== form.members.length || !isIntact(ring)) {
    scheduleRotation(world, machine, plain(form), rotations, Math.max(1, tokenRetransmit));
    return;
  }

  for (const member of ring) startTokenTimers(world, draftOf(world, member), world.now);
  if (rotations === 0) {
    for (const member of ring) send(world, machine, member, plain(form));
    return;
  }
  scheduleRotation(world, machine, plain(form), rotations - 1, rotationTime(world, hopsOf(ring), tokenRetransmit));
}
