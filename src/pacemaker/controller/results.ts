import { entryOf } from '../../kernel/records';
import type { ActiveTransition } from '../../world/pacemaker';
import type { World } from '../../world/world';
import { setAttribute } from '../attributes/attributes';
import { OCF } from '../executor/agent';
import { isFailure, NO_TRANSITION, STATUS, targetRcOf } from '../executor/history';
import type { OperationReport } from '../executor/report';
import { rcText } from '../exit-status';
import { logInfo, logMessage } from '../journal';
import { hasPacemaker, type PacemakerMachine, partitionDc } from '../peers';
import { releaseOf } from '../release/profile';
import { parseBoolean } from '../scheduler/values/interval';
import { unixSeconds } from '../time';
import { abortTransition, requestDecision } from './decide';
import { findAction } from './graph';
import { liveOption } from './options';
import { recordEvent } from './state';
import { advance, settleAction } from './transition';

/** Handles an operation result on the DC. The history gets it even if no DC is there to hear of it. */
export function onOperationResult(world: World, report: OperationReport): void {
  const source = world.machines[report.machine];
  if (!hasPacemaker(source)) return;
  const failed = isFailure(report, targetRcOf(report.transitionKey));
  recordResultEvent(world, source, report, failed);
  const dc = partitionDc(world, report.machine);
  if (!dc) return;
  const [action, transitionId, , uuid] = report.transitionKey.split(':');
  const { transition, uuid: ours } = dc.pacemaker.controller;
  const current = uuid === ours && transition !== null && String(transition.id) === transitionId ? transition : null;
  const isConfirmed = current && report.intervalMs > 0 && findAction(current, Number(action))?.state === 'done';
  if (isConfirmed && releaseOf(world).daemons.overlooksConfirmedMonitors) return;
  if (current) settleAction(current, Number(action), failed ? 'failed' : 'done');
  if (failed) onUnexpectedResult(world, dc, report, current);
  else if (current) {
    const what = `Transition ${transitionId} action ${action} (${report.operationKey} on ${report.node})`;
    logInfo(world, dc, 'controld', `${what} confirmed: ${rcText(report.rc, releaseOf(world))} | rc=${report.rc}`);
  } else if (entryOf(KINDS, report.operation)) {
    // The operation belongs to an earlier transition or DC, so the latest transition was calculated without its result.
    const by = `operation ${report.operationKey} 'modify' on ${report.node}`;
    requestDecision(world, dc, OLD_EVENT_DECISION, uuid === ours ? 'Old event' : 'Foreign event', by);
  }
  advance(world, dc, current ? Number(action) : undefined);
}

/**
 * Handles an unexpected operation result: aborts the transition, updates the fail count and requests a scheduler run.
 */
function onUnexpectedResult(
  world: World,
  dc: PacemakerMachine,
  report: OperationReport,
  current: ActiveTransition | null,
): void {
  const { controller } = dc.pacemaker;
  const { operationKey, node } = report;
  const [action, transitionId] = report.transitionKey.split(':');
  const why = current ? 'Event failed' : 'Old event';
  const by = `operation ${operationKey} 'modify' on ${node}`;
  if (controller.transition) abortTransition(world, dc, why, by);
  const expected = `expected '${rcText(targetRcOf(report.transitionKey), releaseOf(world))}' but got '${rcText(report.rc, releaseOf(world))}'`;
  logMessage(
    world,
    dc,
    'controld',
    'notice',
    `Transition ${transitionId} action ${action} (${operationKey} on ${node}): ${expected}`,
  );
  countFailure(world, dc, report, current !== null);
  if (!current) requestDecision(world, dc, OLD_EVENT_DECISION, why, by);
}

/** The delay in ms before the scheduler runs after a result that belongs to no running transition. */
const OLD_EVENT_DECISION = 20;

const KINDS = {
  start: 'resource.started',
  stop: 'resource.stopped',
  promote: 'resource.promoted',
  demote: 'resource.demoted',
  migrate_from: 'resource.migrated',
} as const;

function recordResultEvent(world: World, source: PacemakerMachine, report: OperationReport, failed: boolean): void {
  const facts = { resource: report.resource, node: report.node, rc: report.rc, operation: report.operation };
  const isProbe = report.operation === 'monitor' && report.intervalMs === 0 && report.status === STATUS.done;
  // A probe that finds the resource active triggers a new transition, but is not a resource failure.
  if (failed && isProbe && (report.rc === OCF.ok || report.rc === OCF.promoted))
    recordEvent(world, source, 'resource.found', facts);
  else if (failed) recordEvent(world, source, 'resource.failed', { ...facts, reason: report.reason });
  else {
    const kind = entryOf(KINDS, report.operation);
    if (kind) recordEvent(world, source, kind, facts);
  }
}

/**
 * Updates the fail count. A failed stop, or a failed start with start-failure-is-fatal, sets it to INFINITY. Other
 * starts, recurring operations, promotions, demotions and manually reported failures add one. With on-fail=ignore, only
 * the time is recorded for an action of the running transition. A monitor that fails later counts all the same.
 */
function countFailure(world: World, dc: PacemakerMachine, report: OperationReport, isInTransition: boolean): void {
  const { operation, intervalMs, node } = report;
  const byHand = report.transitionKey.split(':')[1] === NO_TRANSITION;
  const counts = byHand || intervalMs > 0 || ['start', 'stop', 'promote', 'demote'].includes(operation);
  if (!counts || report.status === STATUS.cancelled) return;
  const key = `${report.resource}#${operation}_${intervalMs}`;
  setAttribute(world, dc.name, node, `last-failure-${key}`, String(unixSeconds(world)));
  if (report.ignored && isInTransition) return;
  const present = entryOf(dc.pacemaker.attributes, node)?.[`fail-count-${key}`]?.value;
  const fatal = operation === 'stop' || (operation === 'start' && isStartFatal(dc));
  const count = fatal || present === 'INFINITY' ? 'INFINITY' : String((Number.parseInt(present ?? '0', 10) || 0) + 1);
  setAttribute(world, dc.name, node, `fail-count-${key}`, count);
}

function isStartFatal(dc: PacemakerMachine): boolean {
  return parseBoolean(liveOption(dc, 'start-failure-is-fatal')) !== false;
}
