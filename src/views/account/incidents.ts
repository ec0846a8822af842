/** Divides a run into incidents: a fault each, with the spans that followed from it. */
import type { HistoryEntry } from '../../world/history';
import type { Millis } from '../../world/time';
import { withMergedFaults } from '../causes';
import type { Fencing } from '../fencings';
import { isFault, isManualFencing } from './signs';
import { endOf, type Span } from './span';
import type { TypedLines } from './typed-faults';

export interface Incident {
  readonly fault: HistoryEntry | null;
  readonly from: Millis;
  readonly spans: Span[];
}

/** The longest wait for a monitor or a ticket's expiry that is still put down to an earlier fault. */
const DETECTION_MS = 900_000;
/** A step belongs to an incident if it begins within this time of the one before. An election takes up to 20 s. */
export const FOLLOWS_MS = 30_000;
/** Faults that follow each other this closely are one action, such as switching a whole site off. */
const ONE_ACTION_MS = 10_000;
/** Corosync may lose the token this much later than the token timeout after the fault. */
const TOKEN_SLACK_MS = 3_000;

/** The power cut that carries out a fencing is no fault, and neither is anything before there is a service or a cluster. */
export function faultsOf(
  history: readonly HistoryEntry[],
  fencings: readonly Fencing[],
  since: Millis,
): HistoryEntry[] {
  const isFenced = ({ id, kind, machine }: HistoryEntry) =>
    kind === 'power.off' &&
    fencings.some(
      ({ request, target, end, hit }) =>
        hit?.id === id || (target === machine && id > request.id && id < (end?.id ?? id + 1)),
    );
  const began = Math.min(since, history.find(({ kind }) => kind === 'membership.formed')?.time ?? since);

  return withMergedFaults(history).filter(
    (entry) =>
      entry.time >= began &&
      (isFault(entry) || isManualFencing(entry) || entry.kind === 'power.shutdown' || entry.facts.cut === true) &&
      !isFenced(entry),
  );
}

/** A further fault belongs to an incident that the cluster is in the middle of, or whose danger it ends. */
function takesFault({ from, spans }: Incident, { time }: HistoryEntry): boolean {
  if (spans.length === 0) return time - from <= ONE_ACTION_MS;
  if (spans.some(({ harm, to }) => harm && to === time)) return true;
  return spans.some((span) => endOf(span) > time && time - span.from <= FOLLOWS_MS);
}

/** Whether a fault that has had no effect so far explains a span. */
function explains({ fault, from }: Incident, span: Span): boolean {
  const isUnsteadyLink = fault?.facts.lossPercent ?? fault?.facts.delayMs;
  if (span.name === 'token' && !isUnsteadyLink) return span.from - from <= ONE_ACTION_MS + TOKEN_SLACK_MS;
  return span.from - from <= (span.isRoutine ? 2 * FOLLOWS_MS : DETECTION_MS);
}

/** `breaks` are the times of a node's return and of the administrator's changes. What follows those is no recovery. */
function takesSpan(incident: Incident, span: Span, breaks: readonly Millis[]): boolean {
  const end = Math.max(incident.from, ...incident.spans.map(endOf));
  if (span.from <= end) return true;
  // A loss may come to light only when the old node is back.
  if (span.harm && !span.entry) return span.from - end <= DETECTION_MS;
  if (breaks.some((time) => time > end && time <= span.from)) return false;
  return incident.spans.length === 0 || span.name === 'ticket'
    ? explains(incident, span)
    : span.from - end <= FOLLOWS_MS;
}

/** Oldest first. A fault that has had no effect is an incident without spans. */
export function incidentsOf(
  history: readonly HistoryEntry[],
  faults: readonly HistoryEntry[],
  spans: readonly Span[],
  typed: TypedLines,
): Incident[] {
  const returns = history.filter(
    ({ kind, facts }) => kind === 'membership.formed' && facts.left?.length === 0 && facts.members.length > 1,
  );
  const breaks = [...returns, ...typed.settings].map(({ time }) => time);
  const incidents: Incident[] = [];
  const known: Span[] = [];

  const begin = (fault: HistoryEntry | null, from: Millis) => {
    // What still lasts is part of it, such as the outage of a planned move that has gone wrong.
    incidents.push({ fault, from, spans: known.filter((span) => endOf(span) > from) });
  };
  const addFault = (fault: HistoryEntry) => {
    const current = incidents.at(-1);
    if (!current || !takesFault(current, fault)) begin(fault, fault.time);
  };

  const waiting = [...faults];
  for (const span of spans) {
    while (waiting[0] && waiting[0].time <= (span.seenAt ?? span.from)) addFault(waiting.shift() as HistoryEntry);

    // A line that is typed beside an injected fault has only looked at it.
    const isInjected = faults.some(({ time }) => Math.abs(time - span.from) <= TOKEN_SLACK_MS);
    const line = span.isRoutine || isInjected ? undefined : typed.behind(span);
    const isNew = line && line.time > (incidents.at(-1)?.from ?? -1) && span.from - line.time <= DETECTION_MS;
    if (isNew && (!typed.settings.has(line) || span.name === 'token' || span.name === 'down')) addFault(line);

    const current = incidents.at(-1);
    const isTaken = current !== undefined && takesSpan(current, span, breaks);
    if (!isTaken && !span.isRoutine) begin(null, span.from);
    if (isTaken || !span.isRoutine) incidents.at(-1)?.spans.push(span);
    known.push(span);
  }

  for (const fault of waiting) addFault(fault);
  return incidents;
}
