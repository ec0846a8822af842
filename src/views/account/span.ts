import type { HistoryEntry } from '../../world/history';
import type { Millis } from '../../world/time';
import type { FencingResult, Harm, Miss, PhaseName, Stretch } from './account-view';

/** Something that was waited for or was wrong, for a time. Unlike phases, spans overlap. */
export interface Span extends Stretch {
  /** `failure` is the instant at which a resource's operation fails. */
  readonly name: PhaseName | 'failure';
  /** When it became known, if that was after its beginning. */
  readonly seenAt?: Millis;
  readonly entry?: HistoryEntry;
  /** It also happens when nothing is wrong, so it only ever continues an incident. */
  readonly isRoutine?: boolean;
  /** Of an outage. */
  readonly service?: string;
  /** The outage ended without a recovery. */
  readonly isUnresolved?: boolean;
  readonly fencing?: FencingResult;
  readonly miss?: Miss;
  /** A fencing was needed, and its target has been neither stopped nor seen again. */
  readonly isUnsafe?: boolean;
  readonly harm?: Harm;
}

export const endOf = ({ to }: Stretch): Millis => to ?? Number.POSITIVE_INFINITY;

/** Joins the stretches that touch or overlap. */
export function merged(stretches: readonly Stretch[]): Stretch[] {
  const result: Stretch[] = [];
  for (const { from, to } of stretches.toSorted((a, b) => a.from - b.from)) {
    const last = result.at(-1);
    if (!last || from > endOf(last)) result.push({ from, to });
    else if (endOf({ from, to }) > endOf(last)) result[result.length - 1] = { from: last.from, to };
  }
  return result;
}
