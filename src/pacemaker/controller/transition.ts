import { cancelEvent, isPending, schedule } from '../../kernel/events';
import { invariant } from '../../kernel/invariant';
import { plain } from '../../kernel/plain';
import type { ActiveAction, ActiveSynapse, ActiveTransition, ControllerState } from '../../world/pacemaker';
import type { World } from '../../world/world';
import { liveCib } from '../cib/live';
import { logInfo, logMessage } from '../journal';
import { executorNamed, hasPacemaker, isDc, type PacemakerMachine } from '../peers';
import { INFINITY } from '../scheduler/model/score';
import { fireAction } from './action';
import { type Calculation, calculate } from './calculation';
import { requestDecision, waitsForRing } from './decide';
import { dependentsOf, findAction, synapseOf, synapsesBefore } from './graph';
import { startActionTimer } from './lost-actions';
import { timeOption } from './options';
import { resumeJoin } from './stalled-join';
import { eventOf } from './startup';
import { recordEvent, setState } from './state';
import { inFlight, throttleOf } from './throttle';

declare module '../../kernel/events' {
  interface EventMap {
    /** cluster-recheck-interval has elapsed, or a time-based rule or failure-timeout requires a scheduler run. */
    'pacemaker.recheck': { machine: string };
  }
}

const RECHECK_INTERVAL = 15 * 60_000;
/** The delay in ms between the end of an aborted transition and the next scheduler run. */
const NEXT_STEP = 10;

/** Runs the scheduler and starts the resulting transition. */
export function decide(world: World, payload: { machine: string }): void {
  const dc = world.machines[payload.machine];
  if (!hasPacemaker(dc) || dc.pacemaker.controller.state !== 'S_POLICY_ENGINE') return;
  resumeJoin(world, dc);
  const cib = liveCib(dc);
  if (!cib || waitsForRing(dc)) return;
  const { controller } = dc.pacemaker;
  controller.abortReason = null;
  controller.work += 1;
  const calculation = calculate(world, dc, cib);
  startTransition(world, dc, calculation);
  scheduleRecheck(world, dc, calculation.recheckBy);
  advance(world, dc);
  startActionTimer(world, dc);
}

function startTransition(world: World, dc: PacemakerMachine, { transition, source, changes }: Calculation): void {
  const { controller } = dc.pacemaker;
  const id = controller.nextTransition++;
  const hasWork = transition.synapses.length > 0;
  setState(world, dc, 'S_TRANSITION_ENGINE');
  const reference = `pe_calc-pacemaker-controld-${Math.floor((world.epoch + world.now) / 1000)}-${controller.work}`;
  logInfo(world, dc, 'controld', `Processing graph ${id} (ref=${reference}) derived from ${source}`);
  controller.transition = {
    id,
    source,
    batchLimit: Number.parseInt(transition.attributes['batch-limit'] ?? '0', 10) || 0,
    synapses: transition.synapses.map((synapse) => ({
      id: synapse.id,
      priority: synapse.priority ?? 0,
      state: 'waiting',
      actions: synapse.actions.map((action) => ({
        id: action.id,
        kind: action.kind,
        operation: action.operation,
        operationKey: action.operationKey,
        node: action.node,
        nodeUuid: action.nodeUuid,
        primitive: action.primitive ? { ...action.primitive } : null,
        attributes: { ...action.attributes },
        extra: { ...action.extra },
        state: 'waiting',
      })),
      inputs: synapse.inputs.map((input) => input.id),
    })),
    aborted: false,
    fired: 0,
    completed: 0,
    incomplete: 0,
    skipped: 0,
    startedAt: world.now,
  };
  if (hasWork) recordEvent(world, dc, 'pacemaker.transition', { id, actions: transition.synapses.length, changes });
}

/**
 * Fires all synapses whose inputs are complete, and finishes the transition when none is in flight. If `settled` names
 * the only action that completed since the last call, only its dependents are checked.
 */
export function advance(world: World, dc: PacemakerMachine, settled?: number): void {
  const { controller } = dc.pacemaker;
  const transition = controller.transition;
  if (!transition || !isDc(dc)) return;
  const mayFire = throttleOf(world, dc, transition);
  const all = settled === undefined || mayFire !== null;
  const states = all ? statesNow(transition) : new Map([[settled, findState(transition, settled)]]);
  const isDone = (action: number) => (states.get(action) ?? findAction(transition, action)?.state) === 'done';
  let fresh: number[] | null = all ? null : [settled];
  while (controller.transition && !transition.halted && (fresh === null || fresh.length > 0)) {
    const synapses = fresh === null ? plain(transition.synapses) : synapsesBefore(transition);
    const candidates: number[] = fresh === null ? [...synapses.keys()] : dependentsOf(transition, fresh.filter(isDone));
    const isReady = (at: number) => synapses[at]?.inputs.every(isDone);
    // Under throttling, readiness is checked in graph order, so that a synapse just unblocked by a pseudo-action fires
    // before later ones.
    const ready = mayFire ? candidates : candidates.filter(isReady);
    const isAborted = transition.aborted;
    fresh = [];
    for (const at of ready) {
      if (mayFire && !isReady(at)) continue;
      const synapse = transition.synapses[at] as ActiveSynapse;
      if (synapse.state !== 'waiting') continue;
      if (isAborted && !outlastsAbort(world, dc, synapse)) continue;
      if (mayFire && !mayFire(synapse)) continue;
      fireSynapse(world, dc, transition, synapse);
      for (const { id, state } of synapse.actions) {
        states.set(id, state);
        fresh.push(id);
      }
    }
    if (mayFire && fresh.length > 0) fresh = null;
  }
  invariant(inFlight(transition) >= 0, 'no more synapses end than were fired');
  if (controller.transition && inFlight(transition) === 0) finishTransition(world, dc, controller, transition);
}

/** A clone that asks for notifications still hears of a phase that has ended, on the nodes that are left. */
function outlastsAbort(world: World, dc: PacemakerMachine, { priority, actions }: ActiveSynapse): boolean {
  const isDue = ({ kind, operation, node, attributes }: ActiveAction) =>
    attributes.CRM_meta_notify === 'true' &&
    (kind === 'pseudo_event' || (operation === 'notify' && executorNamed(world, dc.name, node ?? '') !== undefined));
  return priority >= INFINITY && actions.every(isDue);
}

type ActionState = ActiveAction['state'];

function statesNow(transition: ActiveTransition): Map<number, ActionState> {
  const actions = plain(transition.synapses).flatMap((synapse) => synapse.actions);
  return new Map(actions.map(({ id, state }) => [id, state]));
}

function findState(transition: ActiveTransition, id: number): ActionState {
  const synapse = transition.synapses[synapseOf(transition, id) ?? -1];
  return synapse?.actions.find((action) => action.id === id)?.state ?? 'waiting';
}

function fireSynapse(world: World, dc: PacemakerMachine, transition: ActiveTransition, synapse: ActiveSynapse): void {
  invariant(
    plain(synapse.inputs).every((input) => findState(transition, input) === 'done'),
    'an action starts only after all its inputs have succeeded',
  );
  synapse.state = 'fired';
  transition.fired++;
  for (const action of synapse.actions) {
    action.state = 'fired';
    const outcome = action.kind === 'pseudo_event' ? 'done' : fireAction(world, dc, transition, action);
    if (outcome !== 'running') action.state = outcome;
  }
  settleSynapse(transition, synapse);
}

/** Marks a synapse as done or failed once all its actions have finished. */
function settleSynapse(transition: ActiveTransition, synapse: ActiveSynapse): void {
  if (synapse.state !== 'fired') return;
  if (synapse.actions.some((action) => action.state === 'fired' || action.state === 'waiting')) return;
  const failed = synapse.actions.some((action) => action.state === 'failed');
  synapse.state = failed ? 'failed' : 'done';
  if (failed) transition.incomplete++;
  else transition.completed++;
}

/** Records the outcome of a running action. */
export function settleAction(transition: ActiveTransition, id: number, outcome: 'done' | 'failed'): void {
  const synapse = transition.synapses[synapseOf(transition, id) ?? -1];
  const action = synapse?.actions.find((each) => each.id === id);
  if (!synapse || action?.state !== 'fired') return;
  action.state = outcome;
  settleSynapse(transition, synapse);
}

function finishTransition(
  world: World,
  dc: PacemakerMachine,
  controller: ControllerState,
  transition: ActiveTransition,
): void {
  const states = plain(transition.synapses).map((synapse) => synapse.state);
  const left = states.filter((state) => state === 'waiting').length;
  invariant(!states.includes('fired'), 'a transition ends only when no action is running');
  invariant(left + transition.fired === states.length, 'each synapse fires at most once');
  const ended = transition.aborted || transition.halted === true;
  const skipped = ended ? left : 0;
  const incomplete = transition.incomplete + (ended ? 0 : left);
  const how = ended && left > 0 ? 'Stopped' : 'Complete';
  logMessage(
    world,
    dc,
    'controld',
    'notice',
    `Transition ${transition.id} (Complete=${transition.completed}, Pending=0, Fired=0, Skipped=${skipped}, Incomplete=${incomplete}, Source=${transition.source}): ${how}`,
  );
  const again = transition.aborted || controller.abortReason !== null;
  controller.transition = null;
  cancelEvent(world, eventOf(dc, 'action-timer').key);
  if (!again) setState(world, dc, 'S_IDLE');
  else if (!transition.aborted && isPending(world, eventOf(dc, 'join').key)) setState(world, dc, 'S_INTEGRATION');
  else requestDecision(world, dc, NEXT_STEP, 'Restart');
}

function scheduleRecheck(world: World, dc: PacemakerMachine, recheckAt: number): void {
  let delay = timeOption(dc, 'cluster-recheck-interval', RECHECK_INTERVAL);
  if (recheckAt > 0) {
    // Add one second, so that the deadline has fully passed when the scheduler runs.
    const until = (recheckAt + 1) * 1000 - (world.epoch + world.now);
    if (until > 0 && (delay === 0 || until < delay)) delay = until;
  }
  if (delay > 0) schedule(world, Math.ceil(delay), 'pacemaker.recheck', { machine: dc.name }, eventOf(dc, 'recheck'));
}

/** Requests a scheduler run when the recheck timer expires. */
export function recheck(world: World, payload: { machine: string }): void {
  const dc = world.machines[payload.machine];
  if (!hasPacemaker(dc) || !isDc(dc)) return;
  requestDecision(world, dc, 0, 'Recheck');
}
