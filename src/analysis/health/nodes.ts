import { nodeHealth } from '../../pacemaker/display/node-text';
import { configuredName } from '../../servers/iscsid/settings';
import type { Machine } from '../../world/machine';
import { isInStandby } from '../causes/catalog';
import { shortName } from '../facts/clusters';
import { drbdFacts } from '../facts/drbd';
import { type Site, siteNameOf } from './sites';
import type { Requirement } from './state';

/** Every node that the CIB names is a working member, and the cluster can act on it. */
export function* nodeRequirements({ model, machine: leader, nodes }: Site): Iterable<Requirement> {
  const { stonithEnabled, maintenanceMode, nodeHealthStrategy } = model.options;
  yield [stonithEnabled, { kind: 'fencing-off' }];
  yield [!maintenanceMode, { kind: 'maintenance-mode' }];
  for (const member of model.nodes) {
    const { name, online, pending, unclean, unseen, maintenance } = member;
    const machine = nodes.find((each) => each.name === name)?.machine;
    const node = machine?.name ?? shortName(name);
    const fencings = leader.pacemaker?.fencing.filter(({ target }) => target === name) ?? [];
    const isBeingFenced = fencings.some(({ state, action }) => state === 'pending' && action !== 'on');
    yield [!isBeingFenced, { kind: 'fencing', node }];
    // A node that is still starting is unclean until it is first seen.
    const isStarting = !model.dc || (unseen && fencings.length === 0);
    yield [!unclean || isBeingFenced || isStarting || !model.hasQuorum, { kind: 'unclean', node }];
    // The others still list a node that has died until the token times out.
    if (machine && online) yield [isLive(machine), { kind: 'silent', node }];
    yield [online && !pending, { kind: 'offline', node }];
    yield [!isInStandby(member) || pending, { kind: 'standby', node }];
    yield [nodeHealthStrategy === 'none' || nodeHealth(member) === 'green', { kind: 'unhealthy', node }];
    yield [!maintenance, { kind: 'maintenance', node }];
    yield [fencings.every(({ state }) => state !== 'failed'), { kind: 'fencing-failure', node }];
  }
}

export const isLive = ({ power, corosync }: Machine): boolean =>
  corosync !== null && ['running', 'stopping'].includes(power);

/** The name with which a machine that uses iSCSI will log in after its next boot. */
const initiatorOf = (machine: Machine): string =>
  machine.iscsi?.sessions.length ? configuredName(machine).toLowerCase() : '';

/** What a node's own daemons know and the CIB doesn't. `members` are the machines that are set up for any cluster. */
export function* machineRequirements(machine: Machine, members: readonly Machine[]): Iterable<Requirement> {
  const { name: node, corosync, pacemaker, qdevice, iscsi, drbd = {} } = machine;
  yield [machine.power === 'running' && pacemaker?.phase === 'running', { kind: 'offline', node }];
  if (!corosync || !isLive(machine)) return;
  const daemons = [corosync.pid, pacemaker?.pid ?? 0, ...Object.values(pacemaker?.daemons ?? {})];
  yield [daemons.every((pid) => machine.processes[pid]?.state !== 'T'), { kind: 'hung', node }];
  const peers = members.flatMap(
    (each) => (isLive(each) && siteNameOf(each) === siteNameOf(machine) && each.corosync) || [],
  );
  yield [peers.some(({ quorum }) => quorum.quorate), { kind: 'no-quorum' }];
  for (const { nodeId } of peers.filter((peer) => peer !== corosync)) {
    const isMember = corosync.totem.members.includes(nodeId);
    yield [isMember, { kind: 'partitioned' }];
    for (const [subject, { passes, connected }] of Object.entries(corosync.links[nodeId] ?? {}))
      if (isMember) yield [passes && connected, { kind: 'link-down', subject }];
  }
  if (corosync.settings.quorum.device)
    yield [qdevice?.link.state === 'connected' && qdevice.link.cutSince === null, { kind: 'no-qdevice', node }];
  for (const { wire, silent } of iscsi?.sessions ?? []) yield [!!wire && !silent, { kind: 'path-down', node }];
  const initiator = initiatorOf(machine);
  const isShared = initiator && members.some((other) => other !== machine && initiatorOf(other) === initiator);
  yield [!isShared, { kind: 'initiator-shared', node }];
  for (const { name: subject } of Object.values(drbd))
    yield [drbdFacts(machine).replicating.includes(subject), { kind: 'not-replicating', subject }];
}
