import { entryOf } from '../../../kernel/records';
import { notSimulated } from '../../../kernel/support';
import { fnmatch } from '../../fnmatch';
import { expandPathname } from '../glob';
import type { Shell } from '../shell';

const USAGE =
  'compgen: usage: compgen [-abcdefgjksuv] [-o option] [-A action] [-G globpat] [-W wordlist] [-F function] [-C command] [-X filterpat] [-P prefix] [-S suffix] [word]\n';

const WITH_VALUE = 'oAGWFCXPS';
const UNSIMULATED = 'oFC';

interface Request {
  readonly actions: string[];
  /** By the option's letter. */
  readonly values: Map<string, string>;
  readonly word: string;
}

/** Gives the complaint for a wrong option. */
function parse(args: readonly string[], letters: Readonly<Record<string, string>>): Request | string {
  const actions: string[] = [];
  const values = new Map<string, string>();
  const rest = [...args];

  while (/^-./.test(rest[0] ?? '')) {
    const options = [...(rest.shift() ?? '').slice(1)];
    if (options.join('') === '-') break;

    for (const [at, letter] of options.entries()) {
      const action = entryOf(letters, letter);
      if (action) {
        actions.push(action);
        continue;
      }
      if (!WITH_VALUE.includes(letter)) return `-${letter}: invalid option`;

      const value = options.slice(at + 1).join('') || rest.shift();
      if (value === undefined) return `-${letter}: option requires an argument`;
      if (letter === 'A') actions.push(value);
      else values.set(letter, value);
      break;
    }
  }
  return { actions, values, word: rest[0] ?? '' };
}

/** `-X` removes what matches its pattern, and after `!` what doesn't. */
function isFilteredOut(name: string, filter: string | undefined): boolean {
  if (!filter) return false;
  return filter.startsWith('!') ? !fnmatch(filter.slice(1), name) : fnmatch(filter, name);
}

async function reject(shell: Shell, complaint: string, usage = ''): Promise<number> {
  await shell.error(`compgen: ${complaint}`);
  await shell.writeError(usage);
  return 2;
}

export async function compgen(shell: Shell, args: readonly string[]): Promise<number> {
  if (args.length === 0) return 0;

  const { ACTIONS, ACTION_LETTERS } = await import('./compgen-actions');
  const request = parse(args, ACTION_LETTERS);
  if (typeof request === 'string') return reject(shell, request, USAGE);

  const { actions, values, word } = request;
  for (const name of actions) {
    if (!Object.hasOwn(ACTIONS, name)) return reject(shell, `${name}: invalid action name`);
    if (!entryOf(ACTIONS, name)) return reject(shell, notSimulated(`the action ${name}`));
  }
  const unsimulated = [...UNSIMULATED].find((letter) => values.has(letter));
  if (unsimulated) return reject(shell, notSimulated(`option -${unsimulated}`));

  const fitting = (names: readonly string[]) => names.filter((name) => name !== '' && name.startsWith(word));
  const glob = values.get('G');
  const found = [
    ...Object.entries(ACTIONS).flatMap(([name, list]) =>
      list && actions.includes(name) ? fitting(list(shell, word)) : [],
    ),
    ...(glob ? expandPathname(shell, glob) : []),
    ...fitting(values.get('W')?.split(/\s+/) ?? []),
  ].filter((name) => !isFilteredOut(name, values.get('X')));

  await shell.print(found.map((name) => `${values.get('P') ?? ''}${name}${values.get('S') ?? ''}\n`).join(''));
  return found.length > 0 ? 0 : 1;
}
