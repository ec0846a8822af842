/** The history entries that are a fault, or the first sign of one. */
import { matchesKind } from '../../kernel/history-kinds';
import type { HistoryEntry } from '../../world/history';

/** Several machines report the same fencing, within this time. */
export const SAME_FENCING_MS = 1_000;

export function isFault({ kind, facts }: HistoryEntry): boolean {
  if (kind === 'power.off') return facts.how === 'plug' || facts.how === 'reset';
  if (kind === 'fault.process') return facts.signal !== 'CONT';
  if (kind === 'fault.disk') return facts.action !== 'free' && facts.action !== 'fast';
  return matchesKind(kind, ['fault.injected', 'fault.resource', 'link.unplugged', 'power.crash', 'power.paused']);
}

const isFencing = ({ kind, facts }: HistoryEntry) => kind === 'pacemaker.fencing' && facts.action !== 'on';

export const isManualFencing = (entry: HistoryEntry): boolean =>
  isFencing(entry) && String(entry.facts.client).startsWith('stonith_admin');

export const isDisruption = (entry: HistoryEntry): boolean =>
  isFault(entry) || isFencing(entry) || matchesKind(entry.kind, ['resource.failed', 'ticket.expired', 'token.lost']);

/** Ends the search for a new membership that a lost token has begun on the same machine. */
export const endsGathering = ({ kind }: HistoryEntry): boolean =>
  matchesKind(kind, ['membership.formed', 'corosync.ended', 'power.*']);
