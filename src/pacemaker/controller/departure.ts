/** A controller leaves its process group while its node stays in the corosync membership. */

import type { Member } from '../../corosync/membership';
import type { World } from '../../world/world';
import { forgetNode } from '../attributes/attributes';
import { nodeStateOf, withNodeState, withNodeStateChild } from '../cib/status';
import { editLiveCib } from '../cib/write';
import { logMessage } from '../journal';
import { controllers, isDc, type PacemakerMachine, partition } from '../peers';
import { failActionsOn } from './abandon';
import { requestDecision } from './decide';
import { startElection } from './election';
import { presenceFacts } from './presence';

/** The delay in ms before the scheduler runs after a peer's controller exits. */
const DEPARTURE_DECISION = 1000;

/**
 * Notifies peers that a controller left its process group. `states` holds extra `node_state` attributes; after an
 * unexpected exit it is empty, so `join` and `expected` keep their values. `attributesStay` is true if the node's
 * attribute manager is still running.
 */
export function departGroup(
  world: World,
  machine: PacemakerMachine,
  wasDc: boolean,
  states: Readonly<Record<string, string>>,
  attributesStay = false,
): void {
  const { nodeName } = machine.pacemaker;
  const others = controllers(world, machine.name).filter((peer) => peer.name !== machine.name);
  for (const peer of partition(world, machine.name)) {
    if (peer.name === machine.name) continue;
    if (!attributesStay) forgetNode(world, peer, nodeName);
    peer.pacemaker.controller.peers = peer.pacemaker.controller.peers.filter((name) => name !== nodeName);
  }
  const writer = others[0];
  if (writer) markDeparted(world, writer, machine.pacemaker, states);
  for (const peer of others) onPeerDeparted(world, peer, nodeName, wasDc);
}

/** Handles a node that was reset and is back before it was missed. Its earlier daemons are gone all the same. */
export function onPeerRestarted(world: World, machine: PacemakerMachine, { nodeId, name }: Member): void {
  const { dc, joined } = machine.pacemaker.controller;
  forgetNode(world, machine, name);
  if (dc !== name && !joined.includes(name)) return;
  markDeparted(world, machine, { nodeId, nodeName: name }, {});
  onPeerDeparted(world, machine, name, dc === name);
}

function onPeerDeparted(world: World, machine: PacemakerMachine, node: string, wasDc: boolean): void {
  const { controller } = machine.pacemaker;
  if (wasDc) {
    logMessage(world, machine, 'controld', 'notice', `Our peer on the DC (${node}) is dead`);
    startElection(world, machine);
  } else if (isDc(machine)) {
    controller.joined = controller.joined.filter((name) => name !== node);
    failActionsOn(machine, [node]);
    requestDecision(world, machine, DEPARTURE_DECISION, 'Peer halt');
  }
}

function markDeparted(
  world: World,
  writer: PacemakerMachine,
  { nodeId, nodeName }: { nodeId: number; nodeName: string },
  states: Readonly<Record<string, string>>,
): void {
  editLiveCib(world, writer.name, (cib) => {
    const state = withNodeState(cib, String(nodeId), nodeName, {
      ...presenceFacts(world, nodeStateOf(cib, nodeName), { member: true, controller: false }),
      'crm-debug-origin': 'peer_update_callback',
      ...states,
    });
    return withNodeStateChild(state, nodeName, 'transient_attributes', null);
  });
}
