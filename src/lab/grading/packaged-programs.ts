/** Students are root, so a check could be met by replacing `curl` or `grep` with a script that always succeeds. */
import { entryOf } from '../../kernel/records';
import { baseName, FileError, peekInode, removeFile, writeFile } from '../../machine/files';
import { knownPackage } from '../../machine/packages/install';
import type { PackageFile } from '../../machine/packages/package';
import { findAccount, loginPath } from '../../shell/login';
import { SCRIPTS } from '../../simulation/scripts/mistakes';
import type { Sandbox } from '../../simulation/scripts/sandbox';
import { MistakeError } from '../../text/mistake';
import type { Machine } from '../../world/machine';

interface Replacement {
  readonly path: string;
  readonly mode: number;
  /** The program that a package provides under this name. */
  readonly program: string;
}

const WORD = /[\w./+-]+/g;
const COMMAND_PATH = /\/s?bin\/[^/]+$/;

const commandsByPackages = new WeakMap<Machine['packages'], ReadonlyMap<string, readonly PackageFile[]>>();

/** The programs that the installed packages provide under a name, directly or by a link. */
function programsNamed(machine: Machine, name: string): string[] {
  let commands = commandsByPackages.get(machine.packages);
  if (!commands) {
    const files = Object.keys(machine.packages)
      .flatMap((each) => knownPackage(machine, each)?.files ?? [])
      .filter(({ path }) => COMMAND_PATH.test(path));
    commands = Map.groupBy(files, ({ path }) => baseName(path));
    commandsByPackages.set(machine.packages, commands);
  }

  return (commands.get(name) ?? [])
    .flatMap((file) => (file.kind === 'symlink' ? (commands.get(baseName(file.content)) ?? []) : file))
    .flatMap(({ program }) => program ?? []);
}

/** The files along the user's PATH that have the name of a packaged program, and are something else. */
function replacementsOn(machine: Machine, names: readonly string[], user: string): Replacement[] {
  const account = findAccount(machine, user);
  const directories = account ? loginPath(account).split(':') : [];
  return names.flatMap((name) => {
    const programs = programsNamed(machine, name);
    const [program] = programs;
    if (program === undefined) return [];

    return directories.flatMap((directory) => {
      const path = `${directory}/${name}`;
      const file = peekInode(machine, path);
      const isReplaced = file?.kind === 'file' && !programs.some((each) => each === file.program);
      return isReplaced ? { path, mode: file.mode, program } : [];
    });
  });
}

/**
 * Makes each name in a command lead to its packaged program again. It does so on every machine, because the command may use
 * ssh. Throws MistakeError if a replacement can't be removed.
 */
export function restorePrograms(sandbox: Sandbox, command: string, user = 'root'): void {
  const names = [...new Set(command.match(WORD))];
  for (const machine of Object.values(sandbox.world.machines))
    for (const replacement of replacementsOn(machine, names, user)) restore(sandbox, machine.name, replacement);
}

function restore({ runtime }: Sandbox, name: string, { path, mode, program }: Replacement): void {
  try {
    runtime.transact(({ machines, epoch, now }) => {
      const machine = entryOf(machines, name) as Machine;
      const time = epoch + now;
      // Writing through a link would change another program.
      removeFile(machine, path, { time });
      writeFile(machine, path, '', { time, mode }).program = program;
    });
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    throw new MistakeError(SCRIPTS.replacedProgram(name, path));
  }
}
