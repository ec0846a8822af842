import { entryOf, setEntry } from '../../kernel/records';
import type { FencingRecord } from '../../world/fencing';
import type { ActiveAction } from '../../world/pacemaker';
import type { World } from '../../world/world';
import { sendAlert } from '../alerts/send';
import { setAttribute } from '../attributes/attributes';
import { liveCib } from '../cib/live';
import { failureText, NO_DEVICE, outcomeOf, verdictText } from '../fencer/outcome';
import { logMessage } from '../journal';
import { hasPacemaker, isDc, type PacemakerMachine } from '../peers';
import { unixSeconds } from '../time';
import { abortTransition, haltTransition, requestDecision } from './decide';
import { panic, stayDown } from './fatal';
import { writeFenced } from './fenced-nodes';
import { fencingsOf } from './fencing-request';
import { liveOption } from './options';
import { advance, settleAction } from './transition';

const MAX_ATTEMPTS = 10;
/** The delay in ms before the scheduler runs after a fencing that an external client requested. */
const OUTSIDE_DECISION = 1000;

/** The node attributes that record the device digests with which a node was unfenced, keyed by action attribute. */
const UNFENCED = { CRM_meta_digests_all: '#digests-all', CRM_meta_digests_secure: '#digests-secure' } as const;

/** Handles a fencing result from the local fencer. */
export function onFencingResult(world: World, payload: { machine: string; record: FencingRecord }): void {
  const machine = world.machines[payload.machine];
  const { record } = payload;
  if (!hasPacemaker(machine) || machine.pacemaker.controller.state === 'S_STARTING') return;
  const { nodeName } = machine.pacemaker;
  const { action, target } = record;
  const ok = record.state === 'success';
  const own = fencingsOf(machine).find((each) => each.extra.fencing === record.id);
  if (own) onTransitionFencingResult(world, machine, own, record);
  sendFencingAlert(world, machine, record);
  if (action === 'on') {
    logUnfencing(world, machine, record);
    if (own) advance(world, machine, own.id);
    return;
  }
  if (ok && target === nodeName) {
    onOwnFencing(world, machine, record);
    return;
  }
  if (!own) countAttempt(machine, target, ok);
  const verdict = verdictText(outcomeOf(record));
  const by = record.delegate ?? 'the cluster';
  const whom = `on behalf of ${record.client}@${record.origin}`;
  const what = `Peer ${target} was${ok ? '' : ' not'} terminated (${action}) by ${by} ${whom}: ${verdict}`;
  logMessage(world, machine, 'controld', 'notice', what);
  if (ok) markFenced(world, machine, record, own !== undefined);
  if (own) advance(world, machine, own.id);
}

/** Counts consecutive failures to fence a node. Every controller counts them, in case it becomes the DC. */
function countAttempt({ pacemaker }: PacemakerMachine, target: string, ok: boolean): void {
  const { fencingFailures } = pacemaker.controller;
  if (ok) delete fencingFailures[target];
  else setEntry(fencingFailures, target, (entryOf(fencingFailures, target) ?? 0) + 1);
}

/** Handles the result of a fencing action of the running transition. */
function onTransitionFencingResult(
  world: World,
  dc: PacemakerMachine,
  action: ActiveAction,
  record: FencingRecord,
): void {
  const { transition } = dc.pacemaker.controller;
  const outcome = outcomeOf(record);
  const { target } = record;
  if (transition) settleAction(transition, action.id, outcome.ok ? 'done' : 'failed');
  countAttempt(dc, target, outcome.ok);
  if (outcome.ok) {
    if (record.action === 'on') recordUnfencing(world, dc, action, target);
    return;
  }
  const hasNoDevice = outcome.execution === NO_DEVICE;
  const then = hasNoDevice ? 'aborting transition and giving up for now' : 'aborting transition';
  const text = `Fence operation ${action.id} for ${target} failed: ${failureText(outcome)} (${then})`;
  logMessage(world, dc, 'controld', hasNoDevice ? 'warning' : 'notice', text);
  if (hasNoDevice || checkMaxAttempts(world, dc, target)) haltTransition(world, dc, 'Stonith failed');
  else abortTransition(world, dc, 'Stonith failed', null);
}

function checkMaxAttempts(world: World, dc: PacemakerMachine, target: string): boolean {
  const given = liveOption(dc, 'stonith-max-attempts');
  const most = given?.toUpperCase() === 'INFINITY' ? Number.POSITIVE_INFINITY : Number.parseInt(given ?? '', 10);
  const count = entryOf(dc.pacemaker.controller.fencingFailures, target) ?? 0;
  if (count < (most > 0 ? most : MAX_ATTEMPTS)) return false;
  logMessage(world, dc, 'controld', 'warning', `Too many failures (${count}) to fence ${target}, giving up`);
  return true;
}

/** Sets the node attributes that record when a node was unfenced, and with which device definitions. */
function recordUnfencing(world: World, dc: PacemakerMachine, action: ActiveAction, target: string): void {
  setAttribute(world, dc.name, target, '#node-unfenced', String(unixSeconds(world)));
  for (const [meta, name] of Object.entries(UNFENCED)) {
    const value = entryOf(action.attributes, meta);
    if (value !== undefined) setAttribute(world, dc.name, target, name, value);
  }
}

function logUnfencing(world: World, machine: PacemakerMachine, record: FencingRecord): void {
  const { client, origin, state, target } = record;
  const by = record.delegate ?? 'the cluster';
  if (state === 'success') {
    logMessage(
      world,
      machine,
      'controld',
      'notice',
      `${target} was unfenced by ${by} at the request of ${client}@${origin}`,
    );
    return;
  }
  const verdict = verdictText(outcomeOf(record));
  logMessage(
    world,
    machine,
    'controld',
    'error',
    `Unfencing of ${target} by ${by} failed (${verdict}) with exit status 1`,
  );
}

function sendFencingAlert(world: World, machine: PacemakerMachine, record: FencingRecord): void {
  const { action, client, delegate, id, origin, state, target } = record;
  const by = delegate ?? 'the cluster';
  const verdict = verdictText(outcomeOf(record));
  const desc = `Operation ${action} of ${target} by ${by} for ${client}@${origin}: ${verdict} (ref=${id})`;
  sendAlert(world, machine, 'fencing', { node: target, desc, task: action, rc: state === 'success' ? 0 : 1 });
}

/**
 * Marks a fenced node as cleanly down, so that its resources can be recovered. Without a DC, the node that executed the
 * fencing writes this, and the next DC writes it again.
 */
function markFenced(world: World, machine: PacemakerMachine, record: FencingRecord, asked: boolean): void {
  const { controller, nodeName } = machine.pacemaker;
  const { target } = record;
  if (!isDc(machine)) {
    if (controller.dc !== null && controller.dc !== target) return;
    controller.fenced = [...(controller.fenced ?? []).filter((name) => name !== target), target];
    if (record.delegate === nodeName) writeFenced(world, machine, target);
    return;
  }
  controller.joined = controller.joined.filter((name) => name !== target);
  const before = liveCib(machine);
  writeFenced(world, machine, target);
  // Fencing a node that is not in the CIB changes nothing, so it needs no new transition.
  if (!asked && liveCib(machine) !== before)
    requestDecision(world, machine, OUTSIDE_DECISION, 'External Fencing Operation');
}

/** Panics or stops Pacemaker, according to `fence-reaction`, when a node is notified of its own fencing. */
function onOwnFencing(world: World, machine: PacemakerMachine, record: FencingRecord): void {
  const { delegate, origin } = record;
  const by = delegate ?? 'the cluster';
  logMessage(world, machine, 'controld', 'crit', `We were allegedly just fenced by ${by} for ${origin}!`);
  if (liveOption(machine, 'fence-reaction')?.toLowerCase() === 'panic') panic(world, machine);
  else stayDown(world, machine);
}
