/** The commands of tracked and notify scripts: who runs them, and whether they may run. */
import { credentialsFor, findUser } from '../../../machine/accounts';
import { profileOf } from '../../../machine/distribution/profile';
import { baseName, exists, parentPath, pathFrom, peekInode, permitted } from '../../../machine/files';
import { missingOnDebian } from '../../../machine/packages/debian/missing';
import { unsimulatedContent } from '../../../machine/packages/unsimulated';
import type { KeepalivedCommand, NotifyScript } from '../../../world/keepalived';
import type { Machine } from '../../../world/machine';
import type { Context } from './context';
import type { Keywords } from './parser';

export const SCRIPT_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin';
const DEFAULT_USER = 'keepalived_script';
/** A bare name, or a path in a folder into which packages install. */
const PACKAGED_PROGRAM = /^((\/usr)?\/s?bin\/)?[^/]+$/;

/** No shell is involved, so `|` and `&&` are ordinary arguments. */
export const splitCommand = (text: string): string[] =>
  [...text.matchAll(/'([^']*)'|\\"(.*?)\\"|\S+/g)].map(([word, single, double]) => single ?? double ?? word);

export function defaultUser(context: Context): string {
  if (context.scriptUser !== undefined) return context.scriptUser;
  const user = findUser(context.machine, DEFAULT_USER);
  if (!user) context.parser.report(`Script user '${DEFAULT_USER}' does not exist`, 'note');
  context.scriptUser = user?.name ?? 'root';
  return context.scriptUser;
}

export function notifyKeywords(context: Context, scripts: NotifyScript[]): Keywords {
  const { parser } = context;
  const on = (state: string | null) => () =>
    scripts.push({ state, argv: splitCommand(parser.value()), user: parser.words[2] ?? defaultUser(context) });
  return {
    notify: on(null),
    notify_master: on('MASTER'),
    notify_backup: on('BACKUP'),
    notify_fault: on('FAULT'),
    notify_stop: on('STOP'),
  };
}

/** Gives a command its full path. Returns whether it may run. `track` is the name of a tracked script. */
export function resolveCommand(
  { machine, parser, hasScriptSecurity }: Context,
  command: KeepalivedCommand,
  track?: string,
): boolean {
  const [name = ''] = command.argv;
  const folders = name.includes('/') ? ['/'] : SCRIPT_PATH.split(':');
  const path = folders.map((folder) => pathFrom(folder, name)).find((each) => exists(machine, each));
  const inode = path === undefined ? undefined : peekInode(machine, path);
  const user = credentialsFor(machine, command.user);
  const disable = (note: string, reason?: string) => {
    parser.report(note, 'note');
    if (track && reason) parser.report(`Disabling track script ${track} ${reason}`);
    return false;
  };
  if (!user) return disable(`Script user '${command.user}' does not exist`);
  if (path === undefined && isUnsimulatedProgram(machine, name)) {
    // A real machine has the program, so the script stays. It fails, as the command would in a shell.
    parser.unsimulated.add(`the program ${name}`);
    return true;
  }
  if (path === undefined || !inode)
    return disable(`Script ${name} cannot be accessed - No such file or directory`, 'since not found/accessible');
  if (!name.includes('/'))
    parser.report(
      `WARNING - script \`${name}\` resolved by path search to \`${path}\`. Please specify full path.`,
      'note',
    );
  if (inode.kind !== 'file' || (inode.mode & 0o111) === 0 || !permitted(inode, user, 1))
    return disable(`WARNING - script '${path}' is not executable for uid:gid ${user.uid}:${user.gid} - disabling.`);
  if (hasScriptSecurity && user.uid === 0 && isWritableByOthers(machine, path))
    return disable(`Unsafe permissions found for script '${path}' - disabling.`, 'due to insecure');
  command.argv[0] = path;
  return true;
}

function isUnsimulatedProgram(machine: Machine, command: string): boolean {
  if (!PACKAGED_PROGRAM.test(command)) return false;

  const name = baseName(command);
  if (profileOf(machine).packageFormat === 'deb') return missingOnDebian(name) !== undefined;
  return unsimulatedContent(machine, name)?.isInstalled === true;
}

function isWritableByOthers(machine: Machine, path: string): boolean {
  const { uid = 0, gid = 0, mode = 0 } = peekInode(machine, path) ?? {};
  const isSticky = (mode & 0o1000) !== 0;
  if (uid !== 0 || (!isSticky && (mode & (gid === 0 ? 0o002 : 0o022)) !== 0)) return true;
  return path !== '/' && isWritableByOthers(machine, parentPath(path));
}
