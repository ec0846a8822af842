/** A ring needs a link between every two members. A node in the middle forwards nothing. */
import { schedule } from '../kernel/events';
import type { World } from '../world/world';
import { clusterDaemons, type Daemon } from './nodes';

const reaches = (from: Daemon, to: Daemon): boolean =>
  Object.values(from.corosync.links[to.corosync.nodeId] ?? {}).some(({ sends }) => sends);

export const isFullMesh = (daemons: readonly Daemon[]): boolean =>
  daemons.every((a, at) => daemons.slice(at + 1).every((b) => reaches(a, b) || reaches(b, a)));

/** Whether a node outside a daemon's ring has a link to some of its members, but not to all. */
export function hasHalfLinkedOutsider(world: World, daemon: Daemon): boolean {
  const daemons = clusterDaemons(world, daemon);
  const members = daemons.filter(({ corosync }) => daemon.corosync.totem.members.includes(corosync.nodeId));
  return daemons.some(
    (other) =>
      !members.includes(other) && members.some((each) => reaches(each, other)) && !isFullMesh([...members, other]),
  );
}

/** The members of the old ring wait in vain for the commit token of a ring that can't form. */
export function missCommitToken(world: World, daemons: readonly Daemon[], members: readonly number[]): void {
  for (const { name, corosync } of daemons) {
    const { token, tokenWarning } = corosync.settings.totem;
    if (tokenWarning === 0 || !members.includes(corosync.nodeId)) continue;

    const delay = Math.floor((token * tokenWarning) / 100);
    const options = { key: `corosync.token.warning/${name}`, machine: name };
    schedule(world, delay, 'corosync.token', { machine: name, stage: 'warning' }, options);
  }
}
