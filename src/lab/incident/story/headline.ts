/** Chooses the few events that a story leads with. */

import { INFINITY } from '../../../pacemaker/scheduler/model/score';
import { shortNode } from '../../why/sentence';
import { groupBy } from '../group';
import type { StoryEvent } from './events';
import { isAttempted } from './fencing';

const HEADLINES = 3;
/** From this gravity on, an event is a passing consequence, and leads only where nothing else does. */
const MINOR = 4;

/** The time that the reader is asking about. A whole log may reach far beyond the inputs that were chosen with it. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

/** Lower is graver; null for what is no trouble. */
export function gravityOf(event: StoryEvent): number | null {
  switch (event.kind) {
    case 'fencing':
      return isAttempted(event) ? 0 : 3;
    case 'quorum':
      return event.isQuorate ? null : 1;
    case 'failure':
      return 2;
    case 'node':
      return event.change === 'lost' ? 2 : null;
    case 'resource':
      // A failed start or stop sets the count to INFINITY, which adds nothing to that failure.
      if ((event.threshold ?? 0) >= INFINITY) return MINOR;
      return { 'multiple-active': 1, threshold: 3, idle: 4, cleared: null, disabled: null }[event.change];
    case 'action':
      return event.isBlocked ? 5 : null;
    case 'configuration':
      return null;
  }
}

/** Whether the sentence about a fencing already says it, or it is a mere consequence. */
function isCoveredBy(fencing: StoryEvent, event: StoryEvent): boolean {
  if (fencing.kind !== 'fencing') return false;
  const { node, failure, outcome } = fencing;
  // What a side that was fenced thought of the others doesn't matter.
  const isFenced = (name: string | null) => outcome === 'done' && shortNode(name ?? '') === shortNode(node);
  switch (event.kind) {
    case 'node':
      return (isAttempted(fencing) && event.node === node) || isFenced(event.seenBy);
    case 'fencing':
      return !isAttempted(event) && isFenced(event.decidedBy);
    case 'failure':
      return event.resource === failure?.resource && event.operation === failure.operation;
    case 'resource':
      return event.change === 'threshold' && event.resource === failure?.resource;
    default:
      return false;
  }
}

/** Events with the same subject make one headline. */
function subjectOf(event: StoryEvent): string {
  if (event.kind === 'failure' || event.kind === 'resource') return `${event.kind} ${event.resource}`;
  return event.kind === 'fencing' && isAttempted(event) ? `${event.node} ${event.cause}` : event.kind;
}

/** The troubles, the gravest first. */
function troublesOf<Event extends StoryEvent>(events: readonly Event[], span: Span): { event: Event; rank: number }[] {
  const fencing = events.filter(({ kind }) => kind === 'fencing');
  // A cluster that is starting has no quorum yet, and that is not what the reader came for.
  const firstDeparture = events.find((event) => event.kind === 'node' && event.change !== 'joined')?.time;
  const isStartUp = ({ kind, time }: Event) => kind === 'quorum' && time < (firstDeparture ?? Number.POSITIVE_INFINITY);
  const ranked = events
    .flatMap((event) => {
      const gravity = gravityOf(event);
      if (gravity === null || fencing.some((each) => isCoveredBy(each, event))) return [];
      const isOutside = event.time < span.from || event.time > span.to;
      return { event, rank: (isStartUp(event) ? MINOR : gravity) + (isOutside ? 2 * MINOR : 0) };
    })
    .sort((a, b) => a.rank - b.rank);
  return [...groupBy(ranked, ({ event }) => subjectOf(event)).values()].flatMap(([first]) => first ?? []);
}

const isMove = (event: StoryEvent): boolean =>
  event.kind === 'action' && event.outcome === 'done' && !['Start', 'Stop', 'Demote'].includes(event.verb);

/** Whether an action was under way at a trouble, or was decided in the trouble's input. */
function answers(action: StoryEvent & { step: number }, trouble: StoryEvent & { step: number }): boolean {
  const end = action.kind === 'action' ? (action.doneAt ?? 0) : 0;
  return action.step === trouble.step || (action.time <= trouble.time && end > trouble.time);
}

/** `leading` are in the order of `events`, followed by the recovery. `gravest` is null if nothing went wrong. */
export function headlineOf<Event extends StoryEvent & { step: number }>(
  events: readonly Event[],
  span: Span,
): { leading: Event[]; gravest: Event | null } {
  const troubles = troublesOf(events, span);
  const gravest = troubles[0]?.event ?? null;
  const chosen = troubles.filter(({ event, rank }) => event === gravest || rank < MINOR).slice(0, HEADLINES);
  const leading = events.filter((each) => chosen.some(({ event }) => event === each));
  const moves = events.filter((event) => isMove(event) && (!gravest || leading.some((each) => answers(event, each))));
  const recovery = moves.find((event) => event.kind === 'action' && event.from !== event.to) ?? moves[0];
  return { leading: recovery && leading.length < HEADLINES ? [...leading, recovery] : leading, gravest };
}
