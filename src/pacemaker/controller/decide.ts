import { isPending, schedule } from '../../kernel/events';
import { plain } from '../../kernel/plain';
import type { World } from '../../world/world';
import { inform, say } from '../journal';
import { isDc, type PacemakerMachine } from '../peers';
import { timeOption } from './options';
import { eventOf } from './startup';
import { setState } from './state';

declare module '../../kernel/events' {
  interface EventMap {
    /** The designated controller asks the scheduler what is to be done. */
    'pacemaker.scheduler': { machine: string };
  }
}

/** A controller that reads the CIB while its own writes are pending sleeps for so long, and reads it again. */
export const REREAD_PAUSE = 1000;

/** Rings that it takes to get the CIB, where each lets one exchange through before it breaks up again. */
const RINGS_TO_READ = 4;

/** While corosync gathers, no message travels: gives whether a decision that is due has to wait for the next ring. */
export function waitsForRing({ corosync, pacemaker: { controller } }: PacemakerMachine): boolean {
  const rings = controller.ringsAwaited ?? 0;
  // The ring of a node that is left out breaks up at once, and lets nothing through.
  const waits = corosync?.totem.state === 'gather' && (rings < RINGS_TO_READ || corosync.totem.members.length === 1);
  if (waits) controller.ringsAwaited = rings + 1;
  else if (rings > 0) delete controller.ringsAwaited;
  return waits;
}

/**
 * Asks for a decision; one that is due already isn't put off. While a transition runs, it is aborted first. `by`: what
 * the journal says did that.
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
    inform(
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

/** Nothing more of the running transition is begun. */
export function abortTransition(world: World, dc: PacemakerMachine, reason: string, by: string | null): void {
  const { controller } = dc.pacemaker;
  const { transition } = controller;
  if (!transition) return;
  const done = plain(transition.synapses).every((synapse) => synapse.state !== 'waiting' && synapse.state !== 'fired');
  if (!transition.aborted && !done) {
    const text = `Transition ${transition.id} aborted${by === null ? '' : ` by ${by}`}: ${reason}`;
    say(world, dc, 'controld', 'notice', text);
  }
  transition.aborted = true;
  controller.abortReason = reason;
}

/** Nothing more of the running transition is begun, and it isn't decided again until something else happens. */
export function haltTransition(world: World, dc: PacemakerMachine, reason: string): void {
  const { transition } = dc.pacemaker.controller;
  if (!transition) return;
  if (!transition.aborted && !transition.halted)
    say(world, dc, 'controld', 'notice', `Transition ${transition.id} aborted: ${reason}`);
  transition.halted = true;
}
