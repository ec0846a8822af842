/** The options of dlm_controld that let the DLM recover locks unsafely. */

import { entryOf } from '../../../kernel/records';

const LETTERS: Readonly<Record<string, string>> = { f: 'enable_fencing', q: 'enable_quorum_fencing' };

/** The options on a command line, by their names in dlm.conf. */
export function dlmArguments(line: string): Map<string, string> {
  const given = [...line.matchAll(/(?<!\S)(?:--(\w+)[=\s]+|-([fq])\s*)(\d+)/g)];
  return new Map(given.map(([, name, letter = '', value = '']) => [name ?? entryOf(LETTERS, letter) ?? letter, value]));
}

/**
 * The safeguards that are switched off, as `name=0`. Start-up fencing is none of them, since the agent itself leaves that
 * to Pacemaker. Of two nodes, each must be able to fence alone.
 */
export function disabledSafeguards(options: ReadonlyMap<string, string>, nodeCount: number): string[] {
  return ['enable_fencing', 'enable_quorum_lockspace', ...(nodeCount > 2 ? ['enable_quorum_fencing'] : [])]
    .filter((name) => Number(options.get(name)) === 0)
    .map((name) => `${name}=0`);
}
