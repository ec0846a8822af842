// The lists of names that `compgen -A` prints.
import { recover } from '../../../kernel/expected-errors';
import { listGroups, listUsers } from '../../../machine/accounts';
import { FileError, listDirectory } from '../../../machine/files';
import { DEFAULT_PATH } from '../../lookup';
import { signalList } from '../../signals';
import { expandPathname } from '../glob';
import type { Shell } from '../shell';
import type { Variable } from '../variables';
import { filesOf, KEYWORDS } from './command-lookup';
import { OPTIONS } from './shell-options';
import { SHOPTS } from './shopt';

type Action = (shell: Shell, prefix: string) => readonly string[];

const aliases = (shell: Shell) => [...shell.aliases.keys()].sort();
const builtins = (shell: Shell) => Object.keys(shell.interpreter.builtins).sort();
const enabled = (shell: Shell) => builtins(shell).filter((name) => !shell.disabledBuiltins.has(name));
const functions = (shell: Shell) => [...shell.functions.keys()].sort();

function variables(isWanted: (variable: Variable) => boolean): Action {
  return ({ vars }) =>
    vars.names().filter((name) => {
      const variable = vars.find(name);
      return variable !== undefined && isWanted(variable);
    });
}

function programs(shell: Shell, prefix: string): string[] {
  const { machine, credentials } = shell.process;
  const folders = (shell.vars.get('PATH') ?? DEFAULT_PATH).split(':').filter((folder) => folder.startsWith('/'));
  return folders.flatMap((folder) =>
    recover(FileError, [], () => listDirectory(machine, folder, credentials)).filter(
      (name) => name.startsWith(prefix) && filesOf(shell, `${folder}/${name}`).length > 0,
    ),
  );
}

/** In the order in which they are printed. Null: bash has the action, and it is not simulated. */
export const ACTIONS: Readonly<Record<string, Action | null>> = {
  alias: aliases,
  arrayvar: variables(({ value }) => value !== undefined && value.kind !== 'scalar'),
  binding: null,
  builtin: builtins,
  disabled: (shell) => [...shell.disabledBuiltins].sort(),
  enabled,
  export: variables(({ exported }) => exported),
  function: functions,
  helptopic: null,
  hostname: null,
  job: null,
  keyword: () => [...KEYWORDS],
  running: null,
  setopt: () => OPTIONS.map(([name]) => name),
  shopt: () => SHOPTS,
  signal: () => ['EXIT', ...signalList.filter(Boolean), 'DEBUG', 'ERR', 'RETURN'],
  stopped: null,
  variable: (shell) => shell.vars.names(),
  command: (shell, prefix) => [
    ...aliases(shell),
    ...KEYWORDS,
    ...functions(shell),
    ...enabled(shell),
    ...programs(shell, prefix),
  ],
  file: (shell, prefix) => expandPathname(shell, `${prefix}*`),
  user: (shell) => listUsers(shell.process.machine).map(({ name }) => name),
  group: (shell) => listGroups(shell.process.machine).map(({ name }) => name),
  service: null,
  directory: (shell, prefix) => expandPathname(shell, `${prefix}*/`).map((path) => path.replace(/\/$/, '')),
};

/** The options that stand for an action. */
export const ACTION_LETTERS: Readonly<Record<string, string>> = {
  a: 'alias',
  b: 'builtin',
  c: 'command',
  d: 'directory',
  e: 'export',
  f: 'file',
  g: 'group',
  j: 'job',
  k: 'keyword',
  s: 'service',
  u: 'user',
  v: 'variable',
};
