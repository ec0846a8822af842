import type { Member, MembershipChange } from '../../corosync/membership';
import { cancelEvent, cancelEvents, schedule } from '../../kernel/events';
import type { World } from '../../world/world';
import { withAttributes } from '../../xml/tree';
import { sendAlert } from '../alerts/send';
import { exchangeAttributes, forgetNode } from '../attributes/attributes';
import { nodeStateOf, withNodeState, withNodeStateChild } from '../cib/status';
import { editLiveCib } from '../cib/write';
import { logMessage } from '../journal';
import { controllers, hasPacemaker, isDc, type PacemakerMachine, partition } from '../peers';
import { REREAD_PAUSE, requestDecision } from './decide';
import { dcAttributes, scheduleJoin, startElection } from './election';
import { isBeingFenced } from './fencing-request';
import { presenceFacts } from './presence';
import { eventOf } from './startup';
import { recordEvent } from './state';
import { onCorosyncLost } from './subdaemons';

/** The delay in ms before the scheduler runs after a node is lost. */
const LOSS_DECISION = 50;
/** The delay in ms before the scheduler runs after quorum is lost. The extra CIB write usually forces a second read. */
const QUORUM_DECISION = LOSS_DECISION + REREAD_PAUSE;
/** The time in ms that the DC waits for more nodes to join after gaining quorum. */
const GAIN_DECISION = 5000;
/** The delay in ms between a membership merge and the DC's join offer. */
const OFFER_DELAY = 120;

/** Handles a membership or quorum notification from the node's corosync. */
export function onCorosyncChange(world: World, machineName: string, change: MembershipChange): void {
  const machine = world.machines[machineName];
  if (!hasPacemaker(machine)) return;
  if (change.kind === 'ended') onCorosyncLost(world, machine);
  else if (machine.pacemaker.controller.state === 'S_STARTING') return;
  else if (change.kind === 'membership') onMembershipChange(world, machine, change.members, change.quorate);
  else if (change.kind === 'quorum') quorumChanged(world, machine, change.quorate);
}

function quorumChanged(world: World, machine: PacemakerMachine, quorate: boolean): void {
  const { controller } = machine.pacemaker;
  if (controller.quorate === quorate) return;
  controller.quorate = quorate;
  if (quorate) controller.wasQuorate = true;
  if (quorate) logMessage(world, machine, 'controld', 'notice', 'Quorum acquired');
  else logMessage(world, machine, 'controld', 'warning', 'Quorum lost');
  if (!isDc(machine)) return;
  editLiveCib(world, machine.name, (cib) => withAttributes(cib, dcAttributes(machine)));
  if (!quorate) requestDecision(world, machine, QUORUM_DECISION, 'Quorum lost');
  else schedule(world, GAIN_DECISION, 'pacemaker.recheck', { machine: machine.name }, eventOf(machine, 'recheck'));
}

function onMembershipChange(
  world: World,
  machine: PacemakerMachine,
  members: readonly Member[],
  quorate: boolean,
): void {
  const { controller, nodeName } = machine.pacemaker;
  const before = controller.members;
  const now = Object.fromEntries(members.map((member) => [String(member.nodeId), member.name]));
  const lost = Object.entries(before).filter(([id]) => !Object.hasOwn(now, id));
  const arrived = Object.entries(now).filter(([id]) => !Object.hasOwn(before, id));
  controller.members = now;
  quorumChanged(world, machine, quorate);
  for (const [id, name] of arrived) announceNodeState(world, machine, id, name, 'member');
  for (const [id, name] of lost) {
    forgetNode(world, machine, name);
    announceNodeState(world, machine, id, name, 'lost');
  }
  controller.peers = controllers(world, machine.name).map((peer) => peer.pacemaker.nodeName);
  if (lost.length + arrived.length > 0)
    recordEvent(world, machine, 'pacemaker.membership', {
      node: nodeName,
      lost: lost.map(([, name]) => name),
      joined: arrived.map(([, name]) => name),
    });
  for (const peer of partition(world, machine.name)) if (peer.name !== machine.name) exchangeAttributes(peer, machine);
  if (isDc(machine)) updateDcMembership(world, machine, lost, arrived.length > 0);
  else updateNonDcMembership(world, machine, lost);
}

/** Logs that a node joined or was lost, and sends a node alert. */
function announceNodeState(
  world: World,
  machine: PacemakerMachine,
  id: string,
  name: string,
  desc: 'member' | 'lost',
): void {
  logMessage(world, machine, 'controld', 'notice', `Node ${name} state is now ${desc}`);
  sendAlert(world, machine, 'node', { node: name, nodeid: id, desc });
}

/** Handles a membership change on the DC. */
function updateDcMembership(
  world: World,
  machine: PacemakerMachine,
  lost: readonly (readonly [string, string])[],
  newcomers: boolean,
): void {
  const { controller } = machine.pacemaker;
  const fenced = lost.filter(([, name]) => isBeingFenced(machine, name));
  for (const [id, name] of lost) {
    controller.joined = controller.joined.filter((joined) => joined !== name);
    if (!fenced.some(([, other]) => other === name))
      logMessage(world, machine, 'controld', 'warning', `Stonith/shutdown of node ${name} was not expected`);
    markLost(world, machine, id, name);
  }
  editLiveCib(world, machine.name, (cib) => withAttributes(cib, dcAttributes(machine)));
  const rival = controllers(world, machine.name).find((peer) => isDc(peer) && peer.name !== machine.name);
  if (rival) {
    logMessage(world, machine, 'controld', 'warning', `Another DC detected: ${rival.pacemaker.nodeName} (op=noop)`);
    startElection(world, machine);
    return;
  }
  if (newcomers) scheduleJoin(world, machine, OFFER_DELAY);
  if (lost.length > fenced.length) {
    failActionsOn(
      machine,
      lost.map(([, name]) => name),
    );
    requestDecision(world, machine, controller.quorate ? LOSS_DECISION : QUORUM_DECISION, 'Node lost');
  } else if (controller.ringsAwaited) requestDecision(world, machine, LOSS_DECISION, 'Restart');
}

/** Fails the pending actions that a lost node was executing or routing to a remote node. */
export function failActionsOn(machine: PacemakerMachine, names: readonly string[]): void {
  const { transition } = machine.pacemaker.controller;
  if (!transition) return;
  transition.aborted = true;
  for (const synapse of transition.synapses) {
    if (synapse.state !== 'fired') continue;
    for (const action of synapse.actions) {
      if (action.operation === 'stonith') continue;
      const isLost = names.some((name) => name === action.node || name === action.extra.router_node);
      if (action.state === 'fired' && isLost) action.state = 'failed';
    }
    if (synapse.actions.every((action) => action.state === 'done' || action.state === 'failed')) {
      synapse.state = 'failed';
      transition.incomplete++;
    }
  }
}

/** Marks a lost node as offline in the CIB. Its `expected` state is kept, and determines whether it is unclean. */
function markLost(world: World, machine: PacemakerMachine, id: string, name: string): void {
  editLiveCib(world, machine.name, (cib) => {
    if (!nodeStateOf(cib, name)) return cib;
    const state = withNodeState(cib, id, name, {
      ...presenceFacts(world, undefined, { member: false, controller: false }),
      'crm-debug-origin': 'post_cache_update',
      join: 'down',
    });
    return withNodeStateChild(state, name, 'transient_attributes', null);
  });
}

/** Handles a membership change on a controller that is not the DC. */
function updateNonDcMembership(
  world: World,
  machine: PacemakerMachine,
  lost: readonly (readonly [string, string])[],
): void {
  const { controller } = machine.pacemaker;
  const dcLost = controller.dc !== null && lost.some(([, name]) => name === controller.dc);
  if (dcLost) {
    logMessage(world, machine, 'controld', 'warning', `Our DC node (${controller.dc}) left the cluster`);
    startElection(world, machine);
    return;
  }
  const dc = controllers(world, machine.name).find(isDc);
  if (dc && controller.state === 'S_PENDING') {
    cancelEvent(world, eventOf(machine, 'dc-timeout').key);
    scheduleJoin(world, dc, OFFER_DELAY);
  } else if (dc && controller.dc !== null && controller.dc !== dc.pacemaker.nodeName) {
    controller.dc = null;
    scheduleJoin(world, dc, OFFER_DELAY);
  }
}

/** Cancels all pending events of the machine's Pacemaker daemons. */
export function cancelDaemonEvents(world: World, machineName: string): void {
  cancelEvents(world, ({ machine, type }) => machine === machineName && /^(pacemaker|fencer)\./.test(type));
}
