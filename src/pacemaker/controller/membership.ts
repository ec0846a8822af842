import type { Member, MembershipChange } from '../../corosync/membership';
import { cancelEvent, cancelEvents, isPending, schedule } from '../../kernel/events';
import { entryOf } from '../../kernel/records';
import type { World } from '../../world/world';
import { withAttributes } from '../../xml/tree';
import { descendant } from '../../xml/walk';
import { sendAlert } from '../alerts/send';
import { exchangeAttributes, forgetNode } from '../attributes/attributes';
import { nodeStateOf, withNodeState, withNodeStateChild } from '../cib/status';
import { editLiveCib } from '../cib/write';
import { logMessage } from '../journal';
import { controllers, hasPacemaker, isDc, type PacemakerMachine, partition } from '../peers';
import { failActionsOn } from './abandon';
import { REREAD_PAUSE, requestDecision } from './decide';
import { onPeerRestarted } from './departure';
import { dcAttributes, scheduleJoin, startElection } from './election';
import { isBeingFenced } from './fencing-request';
import { presenceFacts } from './presence';
import { eventOf, waitForDc } from './startup';
import { isFreshlyStarted, recordEvent } from './state';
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
  else if (change.kind === 'membership') onMembershipChange(world, machine, change);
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
  { members, left, quorate }: Extract<MembershipChange, { kind: 'membership' }>,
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
  for (const member of members.filter(({ nodeId }) => left.includes(nodeId))) {
    for (const state of ['lost', 'member'])
      logMessage(world, machine, 'attrd', 'notice', `Node ${member.name} state is now ${state}`);
    if (hasLostController(world, member)) onPeerRestarted(world, machine, member);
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

/** Whether a node that left and joined in one membership was reset. One that was only cut off just joins again. */
function hasLostController(world: World, member: Member): boolean {
  const peer = entryOf(world.machines, member.machine);
  return !hasPacemaker(peer) || isFreshlyStarted(peer);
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
    // The controller of a node that was stopped in order has left before.
    const wasJoined = controller.joined.includes(name);
    controller.joined = controller.joined.filter((joined) => joined !== name);
    if (wasJoined && !fenced.some(([, other]) => other === name))
      logMessage(world, machine, 'controld', 'warning', `Stonith/shutdown of node ${name} was not expected`);
    markLost(world, machine, id, name);
  }
  editLiveCib(world, machine.name, (cib) => withAttributes(cib, dcAttributes(machine)));
  const hadActions = failActionsOn(
    machine,
    lost.map(([, name]) => name),
  );
  const rival = controllers(world, machine.name).find((peer) => isDc(peer) && peer.name !== machine.name);
  if (rival) {
    logMessage(world, machine, 'controld', 'warning', `Another DC detected: ${rival.pacemaker.nodeName} (op=noop)`);
    startElection(world, machine);
    return;
  }
  if (newcomers) scheduleJoin(world, machine, OFFER_DELAY);
  if (hadActions || lost.length > fenced.length) {
    requestDecision(world, machine, controller.quorate ? LOSS_DECISION : QUORUM_DECISION, 'Node failure');
  } else if (controller.ringsAwaited) requestDecision(world, machine, LOSS_DECISION, 'Restart');
}

/** Marks a lost node as offline in the CIB. It is unclean unless it had asked to shut down and runs nothing. */
function markLost(world: World, machine: PacemakerMachine, id: string, name: string): void {
  editLiveCib(world, machine.name, (cib) => {
    const before = nodeStateOf(cib, name);
    if (!before) return cib;
    const wasStopping = descendant(before, 'transient_attributes', 'instance_attributes')?.children.some(
      ({ attributes }) => attributes.name === 'shutdown' && attributes.value !== '0',
    );
    const state = withNodeState(cib, id, name, {
      ...presenceFacts(world, undefined, { member: false, controller: false }),
      'crm-debug-origin': 'post_cache_update',
      join: 'down',
      ...(wasStopping && { expected: 'down' }),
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
  } else if (controller.state === 'S_PENDING' && !isPending(world, eventOf(machine, 'dc-timeout').key)) {
    // The DC was lost before it could make its join offer.
    waitForDc(world, machine);
  }
}

/** Cancels all pending events of the machine's Pacemaker daemons. */
export function cancelDaemonEvents(world: World, machineName: string): void {
  cancelEvents(world, ({ machine, type }) => machine === machineName && /^(pacemaker|fencer)\./.test(type));
}
