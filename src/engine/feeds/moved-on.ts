import type { RefusalView } from '../../views/refusal-view';
import type { HistoryEntry } from '../../world/history';

/** Lines that follow sooner were pasted with the refused one, before anybody could read of it. */
const READING_MS = 5000;

/**
 * Whether a line was typed after a refused one that doesn't look into it. The suggested command does, and so does
 * anything on another machine that refused.
 */
export function hasMovedOn(history: readonly HistoryEntry[], line: HistoryEntry, { stop, look }: RefusalView): boolean {
  const looksIntoIt = ({ machine, facts }: HistoryEntry) =>
    facts.line === look.command || (machine === stop.machine && machine !== line.machine);

  return history.some(
    (entry) => entry.kind === 'command.typed' && entry.time >= line.time + READING_MS && !looksIntoIt(entry),
  );
}
