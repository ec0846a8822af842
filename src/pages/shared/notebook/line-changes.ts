import { quoteIfNeeded, quoteSingle } from '../../../shell/bash/quote';

/**
 * A command that makes an author's changes to a file's lines, which reads better than a copy of the whole file.
 * Undefined if lines were added or removed, or if a changed one could be confused with another.
 */
export function commandForChanges(path: string, before: string, after: string): string | undefined {
  const old = before.trimEnd().split('\n');
  const edited = after.trimEnd().split('\n');
  if (old.length !== edited.length) return undefined;

  const changes = old.map((from, at) => ({ from, to: edited[at] ?? '' })).filter(({ from, to }) => from !== to);
  const isAmbiguous = (line: string) => old.indexOf(line) !== old.lastIndexOf(line) || edited.includes(line);
  if (changes.length === 0 || changes.some(({ from }) => !from.trim() || isAmbiguous(from))) return undefined;

  const scripts = changes.map(
    ({ from, to }) => `s/^${from.replace(/[\\/.*[^$]/g, '\\$&')}$/${to.replace(/[\\/&]/g, '\\$&')}/`,
  );
  return `sed -i ${scripts.map((script) => `-e ${quoteSingle(script)}`).join(' ')} ${quoteIfNeeded(path)}`;
}
