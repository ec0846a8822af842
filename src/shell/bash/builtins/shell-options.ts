import type { Shell } from '../shell';

/** `set -o` names in the order of its listing, with their letters. */
export const OPTIONS: readonly (readonly [string, string])[] = [
  ['allexport', 'a'],
  ['braceexpand', 'B'],
  ['emacs', ''],
  ['errexit', 'e'],
  ['errtrace', 'E'],
  ['functrace', 'T'],
  ['hashall', 'h'],
  ['histexpand', 'H'],
  ['history', ''],
  ['ignoreeof', ''],
  ['interactive-comments', ''],
  ['keyword', 'k'],
  ['monitor', 'm'],
  ['noclobber', 'C'],
  ['noexec', 'n'],
  ['noglob', 'f'],
  ['nolog', ''],
  ['notify', 'b'],
  ['nounset', 'u'],
  ['onecmd', 't'],
  ['physical', 'P'],
  ['pipefail', ''],
  ['posix', ''],
  ['privileged', 'p'],
  ['verbose', 'v'],
  ['vi', ''],
  ['xtrace', 'x'],
];

export function setOption(shell: Shell, name: string, on: boolean): void {
  if (on) shell.options.add(name);
  else shell.options.delete(name);
}

/** Applies `-o name` of `set` and of bash's command line. Gives whether there is such an option. */
export function setNamedOption(shell: Shell, name: string, on: boolean): boolean {
  if (!OPTIONS.some(([known]) => known === name)) return false;
  setOption(shell, name, on);
  return true;
}

/** Applies an option letter. Gives whether there is such an option. */
export function setLetter(shell: Shell, letter: string, on: boolean): boolean {
  const found = OPTIONS.find(([, known]) => known !== '' && known === letter);
  if (!found) return false;
  setOption(shell, found[0], on);
  return true;
}
