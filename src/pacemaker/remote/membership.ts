/**
 * Remote node membership. A remote node is a member while its connection is started, and the connection's host reports
 * changes.
 */
import type { World } from '../../world/world';
import { sendAlert } from '../alerts/send';
import { attributesOf } from '../attributes/table';
import { liveCib } from '../cib/live';
import { isRemoteNode, nodeStateOf, withNodeStateChild, withRemoteState } from '../cib/status';
import { editLiveCib } from '../cib/write';
import { requestDecision } from '../controller/decide';
import { logMessage } from '../journal';
import { type PacemakerMachine, partition, partitionDc } from '../peers';
import { stopMonitoring } from './session';

const DECISION = 50;

/** Marks a remote node as a member and clears its history, so that its resources are probed again. */
export function remoteNodeUp(world: World, host: PacemakerMachine, server: PacemakerMachine, node: string): void {
  stopMonitoring(world, server);
  server.pacemaker.executor.history = {};
  announceRemoteState(world, host, node, 'member');
  editLiveCib(world, host.name, (cib) => {
    const facts = { in_ccm: 'true', 'crm-debug-origin': 'remote_node_up', node_fenced: '0' };
    return withNodeStateChild(withRemoteState(cib, node, facts), node, 'lrm', null);
  });
  requestTransition(world, host, 'Pacemaker Remote node integrated');
}

function requestTransition(world: World, host: PacemakerMachine, reason: string): void {
  const dc = partitionDc(world, host.name);
  if (dc) requestDecision(world, dc, DECISION, reason);
}

/** Marks a remote node as lost. Its history is kept, because resources that were not seen to stop require fencing. */
export function remoteNodeDown(world: World, host: PacemakerMachine, node: string): void {
  const cib = liveCib(host);
  const hadAttributes = attributesOf(host, node).length > 0;
  announceRemoteState(world, host, node, 'lost');
  const facts = { in_ccm: 'false', 'crm-debug-origin': 'remote_node_down' };
  editLiveCib(world, host.name, (present) => withRemoteState(present, node, facts));
  // Clearing the node's attributes removes its shutdown request, so the cluster will try to reconnect.
  if (hadAttributes) requestTransition(world, host, 'Transient attribute change');
  // If the connection resource was deleted while active, its history can be cleaned up only now.
  else if (cib && !isRemoteNode(cib, node)) requestTransition(world, host, 'Remote node removal');
}

function announceRemoteState(world: World, host: PacemakerMachine, node: string, desc: 'member' | 'lost'): void {
  const cib = liveCib(host);
  const wasMember = cib !== null && nodeStateOf(cib, node)?.attributes.in_ccm === 'true';
  for (const peer of partition(world, host.name)) {
    logMessage(world, peer, 'attrd', 'notice', `Removing all ${node} attributes for peer ${host.pacemaker.nodeName}`);
    delete peer.pacemaker.attributes[node];
    if (wasMember === (desc === 'member')) continue;
    logMessage(world, peer, 'controld', 'notice', `Node ${node} state is now ${desc}`);
    sendAlert(world, peer, 'node', { node, nodeid: 0, desc });
  }
}
