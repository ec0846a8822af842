import { findGroup } from '../../../machine/accounts';
import { baseName, parentPath, peekInode, readFileIfThere, realPath } from '../../../machine/files';
import { fnmatch } from '../../../shell/fnmatch';
import type { Credentials } from '../../../shell/process';
import type { Machine } from '../../../world/machine';

/** One rule of /etc/sudoers that concerns a user, with its aliases expanded. */
export interface SudoRule {
  readonly runAs: string;
  readonly commands: string;
  readonly noPassword: boolean;
}

/** The files that a sudoers file includes. In a directory, sudo skips names with a dot or a trailing tilde. */
export function includedFiles(machine: Machine, text: string): string[] {
  return [...text.matchAll(/^[@#]include(dir)?\s+(\/\S+)/gm)].flatMap(([, isDirectory, path = '']) => {
    if (!isDirectory) return path;
    const directory = peekInode(machine, path);
    return Object.keys(directory?.kind === 'directory' ? directory.entries : {})
      .filter((name) => !/\.|~$/.test(name))
      .sort()
      .map((name) => `${path}/${name}`);
  });
}

/** The lines of /etc/sudoers and of the files that it includes, without comments. `#` before a digit begins an ID. */
export function sudoersLines(machine: Machine): string[] {
  const main =
    readFileIfThere(machine, '/etc/sudoers') ??
    'root ALL=(ALL) ALL\n%wheel ALL=(ALL) ALL\n#includedir /etc/sudoers.d\n';
  return [main, ...includedFiles(machine, main).map((path) => readFileIfThere(machine, path) ?? '')]
    .join('\n')
    .replace(/\\\n/g, ' ')
    .split('\n')
    .map((line) => line.replace(/#(?!\d).*/, '').trim())
    .filter((line) => line !== '');
}

const itemsOf = (list: string) => list.split(',').map((item) => item.trim());

/** Replaces the aliases in a list by their members. An alias that contains itself is left as it is. */
function expand(list: string, aliases: ReadonlyMap<string, string>): string[] {
  return itemsOf(list).flatMap((item) => {
    const name = item.replace(/^!\s*/, '');
    const members = aliases.get(name);
    if (members === undefined) return item;
    const expanded = expand(members, new Map([...aliases].filter(([other]) => other !== name)));
    return name === item ? expanded : expanded.map((member) => `!${member}`.replace(/^!!/, ''));
  });
}

/** The last item that matches decides, and `!` makes it a refusal. Undefined if none matches. */
function verdict(items: readonly string[], matches: (item: string) => boolean): boolean | undefined {
  const last = items.findLast((item) => matches(item.replace(/^!\s*/, '')));
  return last === undefined ? undefined : !last.startsWith('!');
}

const RULE = /^((?:\S+\s*,\s*)*\S+)\s+[^=]+=\s*(?:\(([^)]*)\))?\s*((?:NOPASSWD:|PASSWD:|SETENV:|\s)*)(.*)$/;

interface Caller {
  readonly machine: Machine;
  readonly credentials: Pick<Credentials, 'user' | 'uid' | 'groups'>;
}

/** The caller's rules, in the order of the files. */
export function rulesFor({ machine, credentials }: Caller): SudoRule[] {
  const groups = credentials.groups.flatMap((gid) => [`%${findGroup(machine, gid)?.name}`, `%#${gid}`]);
  const names = ['ALL', credentials.user, `#${credentials.uid}`, ...groups];
  const lines = sudoersLines(machine);
  const aliases = new Map<string, string>();
  for (const line of lines) {
    const [, name, members = ''] = /^\w+_Alias\s+(\w+)\s*=(.*)/.exec(line) ?? [];
    if (name !== undefined) aliases.set(name, members);
  }
  return lines.flatMap((line) => {
    const [, who, runAs = 'root', tags = '', commands = ''] = RULE.exec(line) ?? [];
    if (who === undefined || line.startsWith('Defaults')) return [];
    if (!verdict(expand(who, aliases), (item) => names.includes(item))) return [];
    return {
      runAs: expand(runAs, aliases).join(', '),
      commands: expand(commands, aliases).join(', '),
      noPassword: tags.includes('NOPASSWD:'),
    };
  });
}

/** Resolves a path's directory, because /bin/id and /usr/bin/id are the same command. */
function canonical(machine: Machine, path: string): string {
  const directory = parentPath(path);
  if (!path.startsWith('/') || !peekInode(machine, directory)) return path;
  return `${realPath(machine, directory)}/${baseName(path)}`;
}

/** The rule that lets the caller run a command as a user. The last rule that mentions the command decides. */
export function permittingRule(
  machine: Machine,
  rules: readonly SudoRule[],
  [path = '', ...args]: readonly string[],
  user: string,
): SudoRule | undefined {
  const program = canonical(machine, path);
  const isCommand = (item: string) => {
    const [command = '', ...words] = item.split(/\s+/);
    if (command === 'ALL') return true;
    const pattern = canonical(machine, command.replace(/\/$/, '/*'));
    // A wildcard in the path doesn't match a slash.
    if (pattern.split('/').length !== program.split('/').length || !fnmatch(pattern, program)) return false;
    return words.length === 0 || fnmatch(words.join(' ').replace(/^""$/, ''), args.join(' '));
  };
  for (const rule of rules.toReversed()) {
    if (!verdict(itemsOf(rule.runAs.split(':')[0] ?? ''), (name) => name === 'ALL' || name === user)) continue;
    const isAllowed = verdict(itemsOf(rule.commands), isCommand);
    if (isAllowed !== undefined) return isAllowed ? rule : undefined;
  }
  return undefined;
}
