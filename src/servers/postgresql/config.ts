import {
  type Actor,
  FileError,
  listDirectory,
  normalizePath,
  parentPath,
  peekInode,
  readFile,
  readFileIfThere,
} from '../../machine/files';
import { inPrefix, isAddress, parseCidr, prefixOfNetmask } from '../../network/addresses';
import type { Machine } from '../../world/machine';
import { ServerStartError } from '../sql/server';
import { canonical, isSetting, problemWith } from './settings';

const INCLUDE_DEPTH_MAX = 10;

export const itemsOf = (list = ''): string[] => list.match(/[^\s,]+/g) ?? [];

/** Why the server's user can't read a file. */
export function readFailure(machine: Machine, path: string, owner: Actor): string | undefined {
  try {
    readFile(machine, path, owner);
    return undefined;
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return error.text;
  }
}

/** The files that an `include`, `include_if_exists` or `include_dir` line names. */
function includedFiles(
  machine: Machine,
  directive: string,
  path: string,
  refuse: (problem: string) => never,
): string[] {
  const kind = directive === 'include_dir' ? 'directory' : 'file';
  if (peekInode(machine, path)?.kind !== kind)
    return directive === 'include_if_exists'
      ? []
      : refuse(`could not open configuration ${kind} "${path}": No such file or directory`);
  if (kind === 'file') return [path];
  return listDirectory(machine, path)
    .filter((name) => /^[^.].*\.conf$/.test(name))
    .sort()
    .map((name) => `${path}/${name}`);
}

/** A comment, a string, a word, a fraction, a whole number with its unit, or any other character. */
const TOKEN = /#.*|'(?:\\.|''|[^'\\])*'|[a-z_][\w.:/-]*|[-+]?\d*\.\d*|[-+]?\d+[a-z]*|\S/gi;

/** Gives a line's name and value, or the place of its syntax error. */
function parseLine(line: string): [name: string, value: string] | { near: string } | undefined {
  const [name, ...tokens] = (line.match(TOKEN) ?? []).filter((token) => !token.startsWith('#'));
  if (name === undefined) return undefined;

  const [value, extra] = tokens[0] === '=' ? tokens.slice(1) : tokens;
  if (!/^[a-z_][\w.]*$/i.test(name)) return { near: `token "${name}"` };
  if (value === undefined) return { near: 'end of line' };
  if (!/^('.|[-+]?[\w.])/.test(value)) return { near: `token "${value}"` };
  if (extra !== undefined) return { near: `token "${extra}"` };
  return [name, value.startsWith("'") ? value.slice(1, -1).replaceAll("''", "'") : value];
}

const configError = (path: string, problem: string) =>
  new ServerStartError(`LOG:  ${problem}\nFATAL:  configuration file "${path}" contains errors`);

interface Assignment {
  readonly value: string;
  readonly file: string;
}

/** The last value of each setting, as it is written. Throws ServerStartError. */
export function readAssignments(machine: Machine, path: string, owner?: Actor, depth = 0): Map<string, Assignment> {
  const refuse = (problem: string): never => {
    throw configError(path, problem);
  };
  if (depth > INCLUDE_DEPTH_MAX) refuse(`could not open configuration file "${path}": maximum nesting depth exceeded`);
  const failure = owner && peekInode(machine, path) && readFailure(machine, path, owner);
  if (failure) refuse(`could not open configuration file "${path}": ${failure}`);

  const lines = (readFileIfThere(machine, path) ?? '').split('\n').flatMap((line, at): [string, Assignment][] => {
    const parsed = parseLine(line);
    const where = `in file "${path}" line ${at + 1}`;
    if (!parsed) return [];
    if ('near' in parsed) return refuse(`syntax error ${where}, near ${parsed.near}`);

    const [word, value] = parsed;
    const name = word.toLowerCase();
    if (/^include(_if_exists|_dir)?$/.test(name))
      return includedFiles(machine, name, normalizePath(value, parentPath(path)), refuse).flatMap((file) => [
        ...readAssignments(machine, file, owner, depth + 1),
      ]);
    return isSetting(name)
      ? [[name, { value, file: path }]]
      : refuse(`unrecognized configuration parameter "${word}" ${where}`);
  });
  return new Map(lines);
}

/** Throws ServerStartError. */
export function readSettings(machine: Machine, path: string, owner?: Actor): Record<string, string> {
  const settings = [...readAssignments(machine, path, owner)].map(([name, { value, file }]) => {
    const problem = problemWith(name, value);
    if (problem) throw configError(file, problem);
    return [name, canonical(name, value)];
  });
  return Object.fromEntries(settings);
}

/** A line of pg_hba.conf. */
export interface Rule {
  readonly type: string;
  readonly databases: string;
  readonly users: string;
  readonly address: string;
  readonly method: string;
}

export const isMethod = (name: string) => /^(trust|reject|peer|ident|md5|password|scram-sha-256)$/.test(name);

/** Throws ServerStartError. */
export function readRules(machine: Machine, path: string, owner: Actor): Rule[] {
  const refuse = (problem: string) => {
    throw new ServerStartError(`LOG:  ${problem}\nFATAL:  could not load pg_hba.conf`);
  };
  const failure = readFailure(machine, path, owner);
  if (failure) refuse(`could not open configuration file "${path}": ${failure}`);
  const text = readFile(machine, path);
  const rules = text.split('\n').flatMap((line, at) => {
    const [type, databases = '', users = '', ...rest] = line.replace(/#.*|"/g, '').match(/\S+/g) ?? [];
    if (type === undefined) return [];
    const wrong = (problem: string) => refuse(`${problem}\nCONTEXT:  line ${at + 1} of configuration file "${path}"`);
    if (!/^(local|host|hostssl|hostnossl)$/.test(type)) wrong(`invalid connection type "${type}"`);
    let address = type === 'local' ? '' : (rest.shift() ?? '');
    if (isAddress(address)) {
      const mask = rest.shift() ?? '';
      address += `/${prefixOfNetmask(mask) ?? wrong(`invalid IP mask "${mask}": Name or service not known`)}`;
    }
    if (address.includes('/') && !parseCidr(address)) wrong(`invalid CIDR mask in address "${address}"`);
    const method = rest[0] ?? wrong('end-of-line before authentication method');
    if (method === 'peer' && type !== 'local') wrong('peer authentication is only supported on local sockets');
    return isMethod(method)
      ? { type, databases, users, address, method }
      : wrong(`invalid authentication method "${method}"`);
  });
  return rules.length > 0 ? rules : refuse(`configuration file "${path}" contains no entries`);
}

/** The first line that fits decides. `database`: null for replication, which `all` does not cover. `client`: undefined on the Unix socket. */
export function ruleFor(
  rules: readonly Rule[],
  database: string | null,
  user: string,
  client?: { address: string; names: readonly string[] },
): Rule | undefined {
  return rules.find(({ type, databases, users, address }) => {
    const names = (list: string, ...fitting: string[]) =>
      itemsOf(list).some((item) => item === 'all' || fitting.includes(item));
    const isForDatabase =
      database === null
        ? itemsOf(databases).includes('replication')
        : names(databases, database, database === user ? 'sameuser' : '');
    if (!isForDatabase || !names(users, user)) return false;
    if (!client) return type === 'local';
    const network = parseCidr(address);
    return (
      type !== 'hostssl' &&
      (network ? inPrefix(client.address, network.address, network.prefix) : names(address, ...client.names))
    );
  });
}
