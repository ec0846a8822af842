import { isPending, schedule } from '../../kernel/events';
import { plain } from '../../kernel/plain';
import type { World } from '../../world/world';
import { logInfo, logMessage } from '../journal';
import { isDc, type PacemakerMachine } from '../peers';
import { timeOption } from './options';
import { eventOf } from './startup';
import { setState } from './state';

declare module '../../kernel/events' {
  interface EventMap {
    /** The DC runs the scheduler. */
    'pacemaker.scheduler': { machine: string };
  }
}

/**
 * The time in ms that a controller waits before rereading the CIB, if its own writes were pending at the first read.
 */
export const REREAD_PAUSE = 1000;

/** The number of rings needed to fetch the CIB when each ring carries one message exchange before it breaks up. */
const RINGS_TO_READ = 4;

/** Whether a scheduler run must wait for the next ring, because corosync delivers no messages while it gathers. */
export function waitsForRing({ corosync, pacemaker: { controller } }: PacemakerMachine): boolean {
  const rings = controller.ringsAwaited ?? 0;
  // An excluded node's single-member ring breaks up at once and carries no messages, so that node keeps waiting.
  const waits = corosync?.totem.state === 'gather' && (rings < RINGS_TO_READ || corosync.totem.members.length === 1);
  if (waits) controller.ringsAwaited = rings + 1;
  else if (rings > 0) delete controller.ringsAwaited;
  return waits;
}

/**
 * Requests a scheduler run, aborting any running transition first. A run that is already scheduled is not postponed.
 * `by` names the cause in the log.
 */
export function requestDecision(
  world: World,
  dc: PacemakerMachine,
  delay: number,
  reason: string,
  by: string | null = null,
): void {
  if (!isDc(dc)) return;
  const { controller } = dc.pacemaker;
  if (controller.state === 'S_INTEGRATION' || controller.state === 'S_FINALIZE_JOIN') return;
  if (controller.transition) {
    abortTransition(world, dc, reason, by);
    if (plain(controller.transition.synapses).some((synapse) => synapse.state === 'fired')) return;
    controller.transition = null;
  } else if (by !== null)
    logInfo(
      world,
      dc,
      'controld',
      `Transition ${controller.nextTransition - 1} aborted by ${by}: ${reason} | complete=true`,
    );
  setState(world, dc, 'S_POLICY_ENGINE');
  const event = eventOf(dc, 'scheduler');
  if (isPending(world, event.key)) return;
  schedule(world, delay + timeOption(dc, 'transition-delay', 0), 'pacemaker.scheduler', { machine: dc.name }, event);
}

/** Aborts the running transition: no further actions start, and the scheduler runs again when it ends. */
export function abortTransition(world: World, dc: PacemakerMachine, reason: string, by: string | null): void {
  const { controller } = dc.pacemaker;
  const { transition } = controller;
  if (!transition) return;
  const done = plain(transition.synapses).every((synapse) => synapse.state !== 'waiting' && synapse.state !== 'fired');
  if (!transition.aborted && !done) {
    const text = `Transition ${transition.id} aborted${by === null ? '' : ` by ${by}`}: ${reason}`;
    logMessage(world, dc, 'controld', 'notice', text);
  }
  transition.aborted = true;
  controller.abortReason = reason;
}

/** Stops the running transition from starting further actions, without requesting a new scheduler run. */
export function haltTransition(world: World, dc: PacemakerMachine, reason: string): void {
  const { transition } = dc.pacemaker.controller;
  if (!transition) return;
  if (!transition.aborted && !transition.halted)
    logMessage(world, dc, 'controld', 'notice', `Transition ${transition.id} aborted: ${reason}`);
  transition.halted = true;
}
