/** The conditions of demands, in CEL. */
import { celCall, celMember, celText } from '../proposals/effect';

const listOf = (names: readonly string[]) => `[${names.map(celText).join(', ')}]`;

const each = (machines: readonly string[], condition: string) => `${listOf(machines)}.all(m, ${condition})`;

export const HAS_QUORUM = 'machines.exists(m, machines[m].running && machines[m].cluster.quorate)';

export const areRunning = (machines: readonly string[]): string => each(machines, 'machines[m].running');

/** A node's name in the cluster may have a domain. */
export const areOnline = (machines: readonly string[]): string =>
  each(machines, "machines[m].cluster.quorate && machines[m].cluster.online.exists(n, (n + '.').startsWith(m + '.'))");

export const haveDeviceVote = (machines: readonly string[]): string =>
  each(machines, 'machines[m].cluster.votes > machines[m].cluster.members.size()');

export const haveQuorumOption = (machines: readonly string[], option: string): string =>
  each(machines, `${celText(option)} in machines[m].cluster.quorumOptions`);

export const hasOneHolder = (address: string): string =>
  `machines.filter(m, machines[m].running && machines[m].addresses.exists(n, ${celText(address)} in machines[m].addresses[n])).size() < 2`;

export const runsOn = (selector: string, machine: string): string =>
  `${celCall('runs', selector)} == ${celText(machine)}`;

export const isServed = (selector: string): string => celCall('serves', selector);

export const isMirrored = (machines: readonly string[], resource: string): string =>
  each(machines, `${celText(resource)} in machines[m].drbd.replicating`);

export const areSynchronous = (machines: readonly string[]): string =>
  each(
    machines,
    "machines[m].drbd.options.all(r, !('protocol' in machines[m].drbd.options[r]) || machines[m].drbd.options[r].protocol == 'C')",
  );

export const hasDisks = (machine: string, count: number): string =>
  `machines${celMember(machine)}.initiator.disks.size() >= ${count}`;

export const fileStartsWith = (selector: string, path: string, text: string): string =>
  `file(${celCall('runs', selector)}, ${celText(path)}).startsWith(${celText(text)})`;

/** The size of its file system, if any node sees one. A node that lacks one of the volume's disks doesn't. */
export function holdsAtLeast(group: string, volume: string, mib: number): string {
  const groups = 'lvm(m).vgs';
  const volumes = `${groups}${celMember(group)}.lvs`;
  const isThere = `machines[m].running && ${celText(group)} in ${groups} && ${celText(volume)} in ${volumes}`;
  const seen = (condition: string) => `machines.exists(m, ${isThere} && ${volumes}${celMember(volume)}.${condition})`;

  return `${seen('filesystemMib > 0')} ? ${seen(`filesystemMib >= ${mib}`)} : ${seen(`mib >= ${mib}`)}`;
}

export const isTwoNode = (machine: string): string =>
  `'two_node' in machines${celMember(machine)}.cluster.quorumOptions`;

/** Either node has a head start, or a random delay gives it to one of them. */
export const hasOneWinner = (one: string, other: string): string =>
  [
    winsEveryDraw(one, other),
    winsEveryDraw(other, one),
    ...[one, other].map((machine) => `${celCall('fenceDevices', machine)}.exists(d, d.maxDelay > d.minDelay)`),
  ].join(' || ');

/**
 * One run can't tell a head start from luck. Where both nodes keep quorum, the loser's longest delay must be shorter than the
 * winner's shortest.
 */
export function winsEveryDraw(winner: string, loser: string): string {
  const cluster = `machines${celMember(winner)}.cluster`;
  const hasPriority = `${cluster}.resources.exists(r, 'priority' in ${cluster}.resources[r].meta)`;
  const bonus = `(${hasPriority} ? seconds(option('priority-fencing-delay')) : 0.0)`;
  const devices = [winner, loser].map((machine) => celCall('fenceDevices', machine));

  return `!(${isTwoNode(winner)}) || ${devices[0]}.all(w, ${devices[1]}.all(l, w.minDelay + ${bonus} > l.maxDelay))`;
}
