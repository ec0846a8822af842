import { entryOf, setEntry } from '../../kernel/records';
import type { FencingRecord } from '../../world/fencing';
import type { ActiveAction } from '../../world/pacemaker';
import type { World } from '../../world/world';
import { sendAlert } from '../alerts/send';
import { setAttribute } from '../attributes/attributes';
import { liveCib } from '../cib/live';
import { nodeStateOf } from '../cib/status';
import { failureText, NO_DEVICE, outcomeOf, verdictText } from '../fencer/outcome';
import { logMessage } from '../journal';
import { hasPacemaker, isDc, type PacemakerMachine } from '../peers';
import { unixSeconds } from '../time';
import { abortTransition, haltTransition, requestDecision } from './decide';
import { panic, stayDown } from './fatal';
import { noteFenced } from './fenced-nodes';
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
  if (!hasPacemaker(machine)) return;

  const { record } = payload;
  const { state, target } = record;
  const isDown = state === 'success' && record.action !== 'on';
  sendFencingAlert(world, machine, record);
  if (isDown && target === machine.pacemaker.nodeName) {
    onOwnFencing(world, machine, record);
    return;
  }

  const action = fencingsOf(machine).find(({ extra }) => extra.fencing === record.id);
  // In the recording fencing-attempts, others' requests leave the DC's count alone, even if they succeed.
  const { fencingFailures } = machine.pacemaker.controller;
  const failures = state === 'success' ? 0 : (entryOf(fencingFailures, target) ?? 0) + 1;
  if (action || !isDc(machine)) setEntry(fencingFailures, target, failures);

  if (action) settleFencing(world, machine, action, record, failures);
  logResult(world, machine, record);
  if (isDown) noteFenced(world, machine, target);

  // Confirming a name that is no node changes nothing, and in the recording 04-fencing starts no transition.
  const cib = liveCib(machine);
  if (action) advance(world, machine);
  else if (isDown && isDc(machine) && cib && nodeStateOf(cib, target))
    requestDecision(world, machine, OUTSIDE_DECISION, 'External Fencing Operation');
}

/** Settles the transition's action. After a failure the scheduler runs again, unless another attempt is hopeless. */
function settleFencing(
  world: World,
  dc: PacemakerMachine,
  action: ActiveAction,
  record: FencingRecord,
  failures: number,
): void {
  const { target } = record;
  const outcome = outcomeOf(record);
  const { transition } = dc.pacemaker.controller;
  if (!outcome.ok) {
    const lacksDevice = outcome.execution === NO_DEVICE;
    const isOverLimit = !lacksDevice && failures >= maxAttempts(dc);
    const what = `Fence operation ${action.id} for ${target} failed: ${failureText(outcome)}`;
    if (lacksDevice)
      logMessage(world, dc, 'controld', 'warning', `${what} (aborting transition and giving up for now)`);
    else logMessage(world, dc, 'controld', 'notice', `${what} (aborting transition)`);
    if (isOverLimit)
      logMessage(world, dc, 'controld', 'warning', `Too many failures (${failures}) to fence ${target}, giving up`);

    if (lacksDevice || isOverLimit) haltTransition(world, dc, 'Stonith failed');
    else abortTransition(world, dc, 'Stonith failed', null);
  } else if (record.action === 'on') recordUnfencing(world, dc, action, target);

  if (transition) settleAction(transition, action.id, outcome.ok ? 'done' : 'failed');
}

export function maxAttempts(dc: PacemakerMachine): number {
  const text = liveOption(dc, 'stonith-max-attempts') ?? '';
  const limit = /^\+?INFINITY$/i.test(text) ? Number.POSITIVE_INFINITY : Number.parseInt(text, 10);
  return limit > 0 ? limit : MAX_ATTEMPTS;
}

/** Sets the node attributes that record when a node was unfenced, and with which device definitions. */
function recordUnfencing(world: World, dc: PacemakerMachine, action: ActiveAction, target: string): void {
  setAttribute(world, dc.name, target, '#node-unfenced', String(unixSeconds(world)));
  for (const [meta, name] of Object.entries(UNFENCED)) {
    const value = entryOf(action.attributes, meta);
    if (value !== undefined) setAttribute(world, dc.name, target, name, value);
  }
}

function logResult(world: World, machine: PacemakerMachine, record: FencingRecord): void {
  const { action, client, origin, state, target } = record;
  const by = record.delegate ?? 'the cluster';
  const verdict = verdictText(outcomeOf(record));
  const log = (level: 'notice' | 'error', text: string) => logMessage(world, machine, 'controld', level, text);

  if (action !== 'on') {
    const was = state === 'success' ? 'was' : 'was not';
    log('notice', `Peer ${target} ${was} terminated (${action}) by ${by} on behalf of ${client}@${origin}: ${verdict}`);
  } else if (state === 'success')
    log('notice', `${target} was unfenced by ${by} at the request of ${client}@${origin}`);
  else log('error', `Unfencing of ${target} by ${by} failed (${verdict}) with exit status 1`);
}

function sendFencingAlert(world: World, machine: PacemakerMachine, record: FencingRecord): void {
  const { action, client, delegate, id, origin, state, target } = record;
  const by = delegate ?? 'the cluster';
  const verdict = verdictText(outcomeOf(record));
  const desc = `Operation ${action} of ${target} by ${by} for ${client}@${origin}: ${verdict} (ref=${id})`;
  sendAlert(world, machine, 'fencing', { node: target, desc, task: action, rc: state === 'success' ? 0 : 1 });
}

/** Panics or stops Pacemaker, according to `fence-reaction`, when a node is notified of its own fencing. */
function onOwnFencing(world: World, machine: PacemakerMachine, record: FencingRecord): void {
  const { delegate, origin } = record;
  const by = delegate ?? 'the cluster';
  logMessage(world, machine, 'controld', 'crit', `We were allegedly just fenced by ${by} for ${origin}!`);
  if (liveOption(machine, 'fence-reaction')?.toLowerCase() === 'panic') panic(world, machine);
  else stayDown(world, machine);
}
