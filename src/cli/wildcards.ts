import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fnmatch } from '../shell/fnmatch';

/** Expands `*` and `?`, which cmd and PowerShell leave to the program. An operand without a match stays as it is. */
export const expandWildcards = (operands: readonly string[]): string[] =>
  operands.flatMap((operand) => {
    const paths = matchingPaths(operand);
    return paths.length > 0 ? paths : [operand];
  });

function matchingPaths(pattern: string): string[] {
  if (existsSync(pattern)) return [pattern];
  const [parent, last] = [dirname(pattern), basename(pattern)];
  if (!/[*?]/.test(pattern) || parent === pattern) return [];
  const matches = (name: string) =>
    (!name.startsWith('.') || last.startsWith('.')) && fnmatch(last, name, { ignoreCase: true, plainBrackets: true });
  return matchingPaths(parent)
    .filter((folder) => statSync(folder, { throwIfNoEntry: false })?.isDirectory())
    .flatMap((folder) =>
      readdirSync(folder)
        .filter(matches)
        .sort()
        .map((name) => join(folder, name)),
    );
}
