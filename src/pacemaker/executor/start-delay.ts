/** Operations that wait for their `start-delay`, which the scheduler also derives from `interval-origin`. */
import { cancelEvent, schedule } from '../../kernel/events';
import { plain } from '../../kernel/plain';
import type { RunningOperation } from '../../world/pacemaker';
import type { World } from '../../world/world';
import type { PacemakerMachine } from '../peers';
import { STATUS, targetRcOf } from './history';
import { eraseFromHistory, sendReport } from './report';

declare module '../../kernel/events' {
  interface EventMap {
    /** An operation's start-delay is over. */
    'pacemaker.start-delay': { machine: string; callId: number };
  }
}

/** A transition waits for a monitor's first result only if its start-delay is at most this many ms. */
const LONGEST_AWAITED = 5 * 60_000;

const keyOf = (machine: string, callId: number) => `pacemaker.start-delay:${machine}:${callId}`;

export function startDelayOf(parameters: Readonly<Record<string, string>>): number {
  return Math.max(0, Number.parseInt(parameters.CRM_meta_start_delay ?? '', 10) || 0);
}

/** Defers an operation that has a start-delay. Returns whether it was deferred. */
export function delayStart(world: World, machine: PacemakerMachine, operation: RunningOperation): boolean {
  const { callId, intervalMs, operationKey, resource, transitionKey } = operation;
  const { executor } = machine.pacemaker;
  const delay = startDelayOf(operation.parameters);
  if (intervalMs > 0 && delay > LONGEST_AWAITED) {
    sendReport(world, machine, operation, { rc: targetRcOf(transitionKey), status: STATUS.done, reason: '' });
    // Every transition requests a monitor again until it has run, so keep the earlier start time.
    const earlier = executor.delayed?.find((each) => each.operationKey === operationKey);
    if (earlier) {
      Object.assign(earlier, operation, { callId: earlier.callId });
      return true;
    }
  }
  if (intervalMs > 0) cancelDelayed(world, machine, resource, operationKey);
  if (delay === 0) return false;
  executor.delayed ??= [];
  executor.delayed.push(operation);
  endStartDelay(world, machine.name, callId, delay);
  return true;
}

/** Lets a deferred operation begin, at once or after some ms. This replaces any time that was set before. */
export function endStartDelay(world: World, machine: string, callId: number, afterMs = 0): void {
  schedule(world, afterMs, 'pacemaker.start-delay', { machine, callId }, { machine, key: keyOf(machine, callId) });
}

export function takeDelayed(
  { pacemaker: { executor } }: PacemakerMachine,
  callId: number,
): RunningOperation | undefined {
  const delayed = plain(executor.delayed) ?? [];
  const others = delayed.filter((each) => each.callId !== callId);
  if (others.length > 0) executor.delayed = others;
  else delete executor.delayed;
  return delayed.find((each) => each.callId === callId);
}

/**
 * Cancels a resource's delayed recurring operations, or one of them, and reports this because a transition may be
 * waiting.
 */
export function cancelDelayed(world: World, machine: PacemakerMachine, resource: string, only?: string): void {
  for (const operation of plain(machine.pacemaker.executor.delayed) ?? []) {
    const { callId, intervalMs, operationKey } = operation;
    if (operation.resource !== resource || intervalMs === 0 || (only ?? operationKey) !== operationKey) continue;
    takeDelayed(machine, callId);
    cancelEvent(world, keyOf(machine.name, callId));
    eraseFromHistory(world, machine.name, machine.pacemaker.nodeName, 'lrm_rsc_op', operationKey);
    sendReport(world, machine, operation, { rc: 0, status: STATUS.cancelled, reason: '' });
  }
}
