/** Gives a cluster that has just formed, and is empty, the recorded configuration and state. */
import { entryOf } from '../../../kernel/records';
import { resolveHost } from '../../../network/resolve';
import { writeAllAttributes } from '../../../pacemaker/attributes/attributes';
import { storeAttribute } from '../../../pacemaker/attributes/table';
import { storeCib } from '../../../pacemaker/cib/disk';
import { liveCib } from '../../../pacemaker/cib/live';
import { editLiveCib } from '../../../pacemaker/cib/write';
import { requestDecision } from '../../../pacemaker/controller/decide';
import { writeClusterProperties } from '../../../pacemaker/controller/election';
import { setOption } from '../../../pacemaker/controller/options';
import { hasPacemaker, type PacemakerMachine, partition } from '../../../pacemaker/peers';
import { openSession, REMOTE_PORT } from '../../../pacemaker/remote/session';
import type { Cluster } from '../../../pacemaker/scheduler/model/cluster';
import type { Node } from '../../../pacemaker/scheduler/model/resource';
import { readStatus } from '../../../pacemaker/scheduler/state';
import type { Rehearsal } from '../../../world/rehearsal';
import type { World } from '../../../world/world';
import type { Element } from '../../../world/xml';
import { childNamed } from '../../../xml/walk';
import { transientAttributes } from '../plan/behaviour';
import { restoreExecutor } from './executor';

export function restoreCluster(world: World, dc: PacemakerMachine, plan: Rehearsal, recorded: Element): void {
  editLiveCib(world, dc.name, (formed) => merged(formed, recorded));
  const cib = liveCib(dc) as Element;
  const cluster = readStatus(cib, plan.time);
  const members = partition(world, dc.name);
  const restored: string[] = [];
  for (const { name, kind, node: nodeName, port = REMOTE_PORT } of plan.machines) {
    const [machine, node] = [entryOf(world.machines, name), cluster.node(nodeName)];
    if (!machine || !node || kind === 'quorum-device') continue;
    if (kind === 'member') storeCib(world, machine, cib);
    if (!hasPacemaker(machine)) continue;
    if (kind === 'remote') connect(world, members, cluster, node, machine, port);
    if (kind === 'member' || node.online) {
      for (const [attribute, value] of transientAttributes(cib, nodeName))
        for (const member of members) storeAttribute(member, nodeName, attribute, { value, isPrivate: false });
      restored.push(nodeName);
    }
    restoreExecutor(world, machine, cluster, node);
  }
  writeAllAttributes(world, dc.name, restored);
  if (plan.watchdogSeconds) setOption(world, dc, 'have-watchdog', 'true');
  writeClusterProperties(world, { machine: dc.name });
  requestDecision(world, dc, 0, 'Configuration change');
}

/** The recorded CIB, with the version, quorum and DC of the live one, and its node states if none are recorded. */
function merged(formed: Element, recorded: Element): Element {
  const statesOf = (cib: Element) =>
    childNamed(cib, 'status')?.children.filter(({ name }) => name === 'node_state') ?? [];
  const added = statesOf(recorded).length === 0 ? statesOf(formed) : [];
  return {
    ...recorded,
    attributes: { ...recorded.attributes, ...formed.attributes },
    children: recorded.children.map((child) =>
      child.name === 'status' ? { ...child, children: [...added, ...child.children] } : child,
    ),
  };
}

function connect(
  world: World,
  members: readonly PacemakerMachine[],
  cluster: Cluster,
  { name, connection }: Node,
  server: PacemakerMachine,
  port: number,
): void {
  if (!connection || connection.status.failed) return;
  const host = members.find(({ pacemaker }) =>
    connection.status.activeOn.some((node) => node.name === pacemaker.nodeName),
  );
  const given = cluster.parameters(connection, null).get('server') ?? name;
  if (host) openSession(world, host, server, name, { address: resolveHost(world, host.name, given)[0] ?? given, port });
}
