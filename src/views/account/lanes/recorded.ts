/** The waits that can be read from a machine's history. They need none of the run's worlds, so they outlast a reload. */
import { matchesKind } from '../../../kernel/history-kinds';
import type { HistoryEntry } from '../../../world/history';
import type { Millis } from '../../../world/time';
import { endsFencing, isDown } from '../../fencings';
import { endsGathering } from '../signs';
import type { Bar } from './lane-view';

const endsElection = (entry: HistoryEntry) =>
  isDown(entry) || matchesKind(entry.kind, ['membership.formed', 'pacemaker.transition']);

/** The bars that the entry at an index begins or completes. */
function barsAt(own: readonly HistoryEntry[], at: number, end: Millis): Bar[] {
  const entry = own[at] as HistoryEntry;
  const { time: from } = entry;
  const next = (isWanted: (later: HistoryEntry) => boolean) => own.slice(at + 1).find(isWanted);
  const until = (last: HistoryEntry | undefined) => ({ from, to: last?.time ?? end, isOpen: !last });

  switch (entry.kind) {
    case 'token.lost': {
      const { token, consensus } = entry.facts;
      const gathering = until(next(endsGathering));
      const timeout = { since: from, until: from + consensus };
      return [
        { kind: 'token', from: from - token, to: from, timeout: { since: from - token, until: from } },
        { kind: 'consensus', ...gathering, to: Math.min(gathering.to, timeout.until), timeout },
      ];
    }
    case 'membership.formed': {
      // The partition has lost its DC. This machine takes over, and can act only once the others have joined it.
      const last = entry.facts.left?.length > 0 ? next(endsElection) : undefined;
      const victory = last && next(({ kind }) => kind === 'pacemaker.dc');
      return last && victory && victory.id < last.id ? [{ kind: 'election', ...until(last) }] : [];
    }
    case 'pacemaker.fencing':
      if (entry.facts.action === 'on') return [];
      return [{ kind: 'fence-agent', subject: entry.facts.node, ...until(next((later) => endsFencing(entry, later))) }];
    case 'power.resumed': {
      const hasLostLinks = next(({ kind }) => kind === 'link.down')?.time === from;
      const last = next((later) => later.kind === 'membership.formed' || isDown(later));
      return hasLostLinks ? [{ kind: 'reconnect', ...until(last) }] : [];
    }
    default:
      return [];
  }
}

/** `own` are the entries of one machine. */
export const recordedBars = (own: readonly HistoryEntry[], end: Millis): Bar[] =>
  own.flatMap((_, at) => barsAt(own, at, end));
