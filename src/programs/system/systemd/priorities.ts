import { entryOf } from '../../../kernel/records';
/** Names of the journal's priorities, the most urgent first. */
export const PRIORITIES = ['emerg', 'alert', 'crit', 'err', 'warning', 'notice', 'info', 'debug'];

/** The number of a priority that is given by name or number; undefined where it is none. */
export function priorityOf(word: string): number | undefined {
  if (/^[0-7]$/.test(word)) return Number(word);
  const at = PRIORITIES.indexOf(entryOf({ error: 'err', warn: 'warning', panic: 'emerg' }, word) ?? word);
  return at < 0 ? undefined : at;
}
