import { entryOf, setEntry } from '../../kernel/records';
import type { Machine } from '../../world/machine';
import type { ServiceEnd } from '../../world/unit';
import { lookup, readFileIfThere } from '../files';
import { expandSpecifiers, type UnitDefinition } from '../unitfile';
import { SIGNAL_NUMBERS } from './exits';
import { splitWords } from './split-words';

/** A command of an `Exec…=` line. */
export interface ExecCommand {
  /** The line as it stands in the unit file. */
  line: string;
  /** The command without prefixes and quotes, and with variables unexpanded, as `systemctl status` shows it. */
  text: string;
  argv: string[];
  /** Whether the `-` prefix is set, which makes systemd ignore the command's failure. */
  ignoreFailure: boolean;
  /** Whether the `+` or `!` prefix is set, which runs the command as root regardless of `User=`. */
  privileged: boolean;
  /** The executable's path, or null if it was not found, which gives exit status 203. */
  path: string | null;
}

const SEARCH = ['/usr/local/sbin', '/usr/local/bin', '/usr/sbin', '/usr/bin'];

/** Environment of a service: systemd's own, `Environment=`, `EnvironmentFile=`. */
export function serviceEnvironment(machine: Machine, unit: string, definition: UnitDefinition): Record<string, string> {
  const env: Record<string, string> = {
    LANG: 'en_US.UTF-8',
    PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin',
    ...stateVariables(machine, unit),
    ...(notifyAccess(definition) === 'none' ? {} : { NOTIFY_SOCKET: '/run/systemd/notify' }),
  };
  for (const line of definition.all('Service', 'Environment')) {
    for (const word of splitWords(expandSpecifiers(line, unit, machine.hostname))) assign(env, word);
  }
  for (const entry of definition.all('Service', 'EnvironmentFile')) {
    for (const line of (readFileIfThere(machine, environmentFile(machine, unit, entry)) ?? '').split('\n')) {
      const text = line.trim();
      if (text !== '' && !text.startsWith('#') && !text.startsWith(';')) assign(env, unquoteValue(text));
    }
  }
  for (const name of definition.words('Service', 'UnsetEnvironment')) delete env[name];
  return env;
}

/** Returns the effective `NotifyAccess=`, which selects the processes whose `systemd-notify` messages are accepted. */
export function notifyAccess(definition: UnitDefinition): string {
  const type = definition.last('Service', 'Type');
  return definition.last('Service', 'NotifyAccess') ?? (type === 'notify' ? 'main' : 'none');
}

/**
 * Returns the environment variables through which systemd passes a service's state to its commands, such as `$MAINPID`.
 */
function stateVariables(machine: Machine, unit: string): Record<string, string> {
  const state = entryOf(machine.units, unit);
  if (!state) return {};
  const env: Record<string, string> = { ...state.monitor };
  if (state.mainPid > 0) env.MAINPID = String(state.mainPid);
  if (state.active !== 'deactivating') return env;
  env.SERVICE_RESULT = state.result;
  Object.assign(env, exitVariables(state.end?.main));
  return env;
}

/** `$EXIT_CODE` and `$EXIT_STATUS` of a main process. */
export function exitVariables(end: ServiceEnd | undefined): Record<string, string> {
  if (end?.kind === 'exited') return { EXIT_CODE: 'exited', EXIT_STATUS: String(end.status) };
  if (end?.kind === 'signal') {
    const dumped = ['ABRT', 'SEGV', 'QUIT', 'ILL', 'FPE', 'BUS', 'TRAP'].includes(end.signal);
    return {
      EXIT_CODE: dumped ? 'dumped' : 'killed',
      EXIT_STATUS: Object.hasOwn(SIGNAL_NUMBERS, end.signal) ? end.signal : '0',
    };
  }
  return {};
}

function assign(env: Record<string, string>, word: string): void {
  const equals = word.indexOf('=');
  if (/^[A-Za-z_]\w*=/.test(word)) setEntry(env, word.slice(0, equals), word.slice(equals + 1));
}

function unquoteValue(text: string): string {
  const equals = text.indexOf('=');
  const value = text.slice(equals + 1).trim();
  const quoted = /^(["'])(.*)\1$/.exec(value);
  return `${text.slice(0, equals).trim()}=${quoted ? (quoted[2] ?? '') : value}`;
}

function environmentFile(machine: Machine, unit: string, entry: string): string {
  return expandSpecifiers(entry.replace(/^-/, ''), unit, machine.hostname);
}

/** The first `EnvironmentFile=` without `-` that can't be read: the service fails with result `resources`. */
export function missingEnvironmentFile(machine: Machine, unit: string, definition: UnitDefinition): string | null {
  for (const entry of definition.all('Service', 'EnvironmentFile')) {
    const path = environmentFile(machine, unit, entry);
    if (!entry.startsWith('-') && readFileIfThere(machine, path) === undefined) return path;
  }
  return null;
}

/**
 * Returns the commands of an `Exec…=` setting, with variables expanded and executables resolved. A lone `;` separates
 * commands on one line.
 */
export function execCommands(
  machine: Machine,
  unit: string,
  definition: UnitDefinition,
  setting: string,
): ExecCommand[] {
  const lines = definition.all('Service', setting);
  if (lines.length === 0) return [];
  const env = serviceEnvironment(machine, unit, definition);
  return lines.flatMap((line) =>
    line.split(/\s;(?=\s|$)/).flatMap((part) => {
      const command = part.trim();
      return command === '' ? [] : [readCommand(machine, unit, env, line, command)];
    }),
  );
}

function readCommand(
  machine: Machine,
  unit: string,
  env: Readonly<Record<string, string>>,
  line: string,
  command: string,
): ExecCommand {
  const prefix = /^[-@:+!]*/.exec(command)?.[0] ?? '';
  const words = splitWords(expandSpecifiers(command.slice(prefix.length).trim(), unit, machine.hostname));
  const argv: string[] = [];
  for (const word of words) {
    const whole = /^\$(\w+)$/.exec(word);
    if (prefix.includes(':') || argv.length === 0) argv.push(word === '\\;' ? ';' : word);
    else if (whole) argv.push(...splitWords(entryOf(env, whole[1] ?? '') ?? ''));
    // Inside a word, only the `${NAME}` form of a variable is expanded.
    else argv.push(word.replace(/\$\$|\$\{(\w+)\}/g, (_, name?: string) => (name ? (entryOf(env, name) ?? '') : '$')));
  }
  const path = findProgram(machine, argv[0] ?? '');
  if (prefix.includes('@')) argv.splice(0, 1);
  return {
    line,
    text: words.join(' '),
    argv,
    ignoreFailure: prefix.includes('-'),
    privileged: /[+!]/.test(prefix),
    path,
  };
}

function findProgram(machine: Machine, name: string): string | null {
  const candidates = name.startsWith('/') ? [name] : SEARCH.map((folder) => `${folder}/${name}`);
  for (const path of candidates) {
    const inode = lookup(machine, path);
    if (inode?.kind === 'file' && (inode.mode & 0o111) !== 0) return path;
  }
  return null;
}
