import { cancelEvent } from '../../kernel/events';
import { invariant } from '../../kernel/invariant';
import type { World } from '../../world/world';
import { withAttributes } from '../../xml/tree';
import { exchangeAttributes, shareAttribute, writeAllAttributes } from '../attributes/attributes';
import { liveCib } from '../cib/live';
import { hasController, isMember } from '../cib/node-state';
import { nodeStateOf, withNodeState, withNodeStateChild, withTransientAttribute } from '../cib/status';
import { editLiveCib, synchronizeCib } from '../cib/write';
import { scheduleHistorySync } from '../fencer/history';
import { controllers, hasPacemaker, isDc, type PacemakerMachine } from '../peers';
import { releaseOf } from '../release/profile';
import { failActionsOn } from './abandon';
import { abortTransition, REREAD_PAUSE, requestDecision } from './decide';
import { dcAttributes, startElection } from './election';
import { checkWatchdogTimeout } from './fatal';
import { writeHistory } from './node-history';
import { presenceFacts } from './presence';
import { stallJoin } from './stalled-join';
import { forceStartState } from './start-state';
import { addNodes, eventOf, hasRestarted } from './startup';
import { isFreshlyStarted, recordEvent, setState } from './state';
import { inFlight } from './throttle';

/**
 * The delay in ms before the scheduler runs after a join. Histories are usually still being written, so the CIB is read
 * twice.
 */
const JOIN_DECISION = 150 + REREAD_PAUSE;
/** The delay in ms before the scheduler runs after a join that leaves no CIB writes pending. */
const PROMPT_DECISION = 90;

/** Runs the join process: every controller in the partition joins the DC, and all receive the newest CIB. */
export function joinMembers(world: World, payload: { machine: string }): void {
  const dc = world.machines[payload.machine];
  if (!hasPacemaker(dc) || !isDc(dc)) return;
  const { controller } = dc.pacemaker;
  const rivals = controllers(world, dc.name).filter((peer) => isDc(peer) && peer.name !== dc.name);
  if (rivals.length > 0) {
    startElection(world, dc);
    return;
  }
  const members = controllers(world, dc.name);
  const fresh = controller.joined.length === 0;
  const joining = members.filter((member) => !hasJoined(dc, member));
  if (joining.length === 0) {
    markPending(world, dc, members);
    if (controller.state !== 'S_INTEGRATION') return;
    // The joining node left, so integration is over.
    setState(world, dc, 'S_POLICY_ENGINE');
    requestDecision(world, dc, PROMPT_DECISION, 'Peer Halt');
    return;
  }
  if (!fresh) setState(world, dc, 'S_INTEGRATION');
  setState(world, dc, 'S_FINALIZE_JOIN');
  const isBusy = interruptTransition(world, dc, joining);
  const returned = !fresh && joining.every((member) => isFreshlyStarted(member) && hasRestarted(dc, member));
  const known = liveCib(dc);
  const source = synchronizeCib(world, dc, members);
  // A CIB from another partition lists this partition's nodes as lost, so all of them must join again.
  const admitted = source.name === dc.name ? joining : members;
  addNodes(
    world,
    dc,
    members.map((member) => ({ nodeId: member.pacemaker.nodeId, name: member.pacemaker.nodeName })),
  );
  // A DC that never noticed that the other nodes dropped it does not write its `#feature-set` attribute again.
  const unaware =
    source.name !== dc.name && joining.length === members.length - 1 && controller.joined.length === members.length;
  admitAll(world, dc, admitted);
  for (const member of joining) forceStartState(world, member);
  if (unaware)
    editLiveCib(world, dc.name, (cib) =>
      withTransientAttribute(cib, String(dc.pacemaker.nodeId), dc.pacemaker.nodeName, '#feature-set', null),
    );
  markAbsent(world, dc, members);
  editLiveCib(world, dc.name, (cib) => withAttributes(cib, dcAttributes(dc)));
  invariant(members.filter(isDc).length <= 1, 'a completed join leaves one designated controller');
  controller.joined = members.map((member) => member.pacemaker.nodeName);
  setState(world, dc, 'S_POLICY_ENGINE');
  const replacement = known && source.name !== dc.name ? { source: source.name, known } : undefined;
  if (isBusy) stallJoin(world, dc, joining, replacement);
  scheduleHistorySync(world, dc);
  for (const { pacemaker } of joining) delete pacemaker.controller.respawned;
  requestDecision(world, dc, returned ? PROMPT_DECISION : JOIN_DECISION, 'Node join');
  checkWatchdogTimeout(world, dc.name);
}

/**
 * Aborts the running transition, and returns whether it still has actions in flight. The DC plans nothing until those
 * have ended, not even when the joining node is the one whose fencing is pending.
 */
function interruptTransition(world: World, dc: PacemakerMachine, joining: readonly PacemakerMachine[]): boolean {
  const { controller } = dc.pacemaker;
  abortTransition(world, dc, 'Peer Halt', null);
  failActionsOn(
    dc,
    joining.map(({ pacemaker }) => pacemaker.nodeName),
  );
  if (controller.transition && inFlight(controller.transition) === 0) controller.transition = null;
  return controller.transition !== null;
}

/**
 * Whether both the node and the DC regard the node as joined. A node that briefly lost the DC, or whose controller
 * restarted, must join again even if the DC never noticed.
 */
function hasJoined(dc: PacemakerMachine, { pacemaker: { nodeName, controller } }: PacemakerMachine): boolean {
  return dc.pacemaker.controller.joined.includes(nodeName) && controller.dc === dc.pacemaker.nodeName;
}

/**
 * Writes the state, operation history and attributes of each joining node to the CIB. Real messages arrive in random
 * order. The default here is a recorded order: the attributes of the first non-DC node, the other nodes' histories by
 * descending node id, their attributes, and finally the first node's history.
 */
function admitAll(world: World, dc: PacemakerMachine, joining: readonly PacemakerMachine[]): void {
  for (const member of joining) acknowledgeJoin(world, dc, member);
  const arrivals = joining.map(({ pacemaker }) => pacemaker.controller.arrival);
  if (arrivals.every((arrival) => arrival !== undefined)) admitByArrival(world, dc, joining);
  else admitInDefaultOrder(world, dc, joining);
  editLiveCib(world, dc.name, (cib) =>
    joining.reduce(
      (tree, { pacemaker }) =>
        withNodeState(tree, String(pacemaker.nodeId), pacemaker.nodeName, {
          'crm-debug-origin': 'do_state_transition',
        }),
      cib,
    ),
  );
}

function admitByArrival(world: World, dc: PacemakerMachine, joining: readonly PacemakerMachine[]): void {
  const arrival = ({ pacemaker }: PacemakerMachine) => pacemaker.controller.arrival ?? 0;
  for (const member of joining.toSorted((a, b) => arrival(a) - arrival(b))) {
    writeHistory(world, dc, member);
    writeAttributes(world, dc, [member]);
  }
}

function admitInDefaultOrder(world: World, dc: PacemakerMachine, joining: readonly PacemakerMachine[]): void {
  const first = joining.find((member) => member.name !== dc.name);
  const rest = joining.filter((member) => member !== first).toSorted((a, b) => b.pacemaker.nodeId - a.pacemaker.nodeId);
  if (first) writeAttributes(world, dc, [first]);
  for (const member of rest) writeHistory(world, dc, member);
  writeAttributes(world, dc, rest);
  if (first) writeHistory(world, dc, first);
}

function acknowledgeJoin(world: World, dc: PacemakerMachine, member: PacemakerMachine): void {
  const { nodeName, controller } = member.pacemaker;
  cancelEvent(world, eventOf(member, 'dc-timeout').key);
  cancelEvent(world, eventOf(member, 'election').key);
  for (const other of controllers(world, dc.name)) if (other.name !== member.name) exchangeAttributes(other, member);
  controller.dc = dc.pacemaker.nodeName;
  // The DC has recorded these fencings. Recording them again in a later term would mark a running node as down.
  delete controller.fenced;
  expectMember(dc, nodeName);
  expectMember(member, dc.pacemaker.nodeName);
  if (member.name !== dc.name) setState(world, member, 'S_NOT_DC');
  shareAttribute(world, member.name, nodeName, '#feature-set', releaseOf(world).featureSet);
  recordEvent(world, member, 'pacemaker.joined', { node: nodeName, dc: dc.pacemaker.nodeName });
}

function expectMember({ pacemaker: { controller } }: PacemakerMachine, name: string): void {
  if (!controller.expected?.includes(name)) controller.expected?.push(name);
}

/**
 * Writes the joining nodes' attributes. If only a node's controller restarted, its attribute manager does not rewrite
 * them, so attributes erased from the CIB stay missing.
 */
function writeAttributes(world: World, dc: PacemakerMachine, members: readonly PacemakerMachine[]): void {
  const met = members.filter(({ pacemaker }) => !pacemaker.controller.respawned);
  writeAllAttributes(
    world,
    dc.name,
    met.map((member) => member.pacemaker.nodeName),
  );
}

/** Marks nodes whose corosync has returned without a controller as members, which the tools show as `pending`. */
function markPending(world: World, dc: PacemakerMachine, members: readonly PacemakerMachine[]): void {
  for (const [id, name] of Object.entries(dc.pacemaker.controller.members)) {
    const cib = liveCib(dc);
    const state = cib ? nodeStateOf(cib, name) : undefined;
    if (!state || isMember(state) || members.some(({ pacemaker }) => pacemaker.nodeName === name)) continue;

    const facts = { ...presenceFacts(world, state, { member: true }), 'crm-debug-origin': 'post_cache_update' };
    editLiveCib(world, dc.name, (tree) => withNodeState(tree, id, name, facts));
  }
}

/** Marks nodes that have a `node_state` but have not joined as offline. Those expected to be members become unclean. */
function markAbsent(world: World, dc: PacemakerMachine, members: readonly PacemakerMachine[]): void {
  const present = new Set(members.map((member) => member.pacemaker.nodeName));
  const known = Object.values(dc.pacemaker.controller.members);
  editLiveCib(world, dc.name, (cib) => {
    const status = cib.children.find((child) => child.name === 'status');
    let changed = cib;
    for (const state of status?.children ?? []) {
      const { id, uname, crmd } = state.attributes;
      if (state.attributes.remote_node !== undefined || !id || !uname || present.has(uname)) continue;
      const inMembership = known.includes(uname);
      if (crmd !== undefined && !hasController(state) && isMember(state) === inMembership) continue;
      changed = withNodeState(changed, id, uname, {
        ...presenceFacts(world, state, { member: inMembership, controller: false }),
        'crm-debug-origin': 'post_cache_update',
        join: 'down',
        // A node that was lost together with the previous DC is fenced only if it was running resources.
        ...(!inMembership && dc.pacemaker.controller.expected?.includes(uname) === false && { expected: 'down' }),
      });
      changed = withNodeStateChild(changed, uname, 'transient_attributes', null);
    }
    return changed;
  });
}
