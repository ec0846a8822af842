/** One program under many names: `vgs` is `lvm vgs`. */
import type { Process, Program } from '../../../shell/process';
import { programName } from '../../kit/program';
import { type Command, type Commands, runCommand, VERSION } from './command';
import { backupCommands } from './commands/backups';
import { deviceCommands } from './commands/devices';
import { groupCommands } from './commands/groups';
import { lvcreate } from './commands/lvcreate';
import { lvmconfig } from './commands/lvmconfig';
import { physicalCommands } from './commands/physical';
import { resizeCommands } from './commands/resize';
import { scans } from './commands/scans';
import { vgchange } from './commands/vgchange';
import { volumeCommands } from './commands/volumes';
import { reports } from './report/columns';
import { displays } from './report/display';

const NO_SUCH_COMMAND = 2;

const builtIn: Commands = {
  config: lvmconfig,
  dumpconfig: lvmconfig,
  systemid: {
    summary: "Show this host's system ID",
    synopsis: [''],
    offline: true,
    run: (lvm) => lvm.print(`system ID: ${lvm.config.systemId}`),
  },
  version: { summary: 'Show the versions', synopsis: [''], offline: true, run: (lvm) => lvm.print(...VERSION) },
};

export const COMMANDS: ReadonlyMap<string, Command> = new Map(
  [
    builtIn,
    { lvcreate, lvmconfig, vgchange },
    backupCommands,
    deviceCommands,
    groupCommands,
    physicalCommands,
    resizeCommands,
    scans,
    volumeCommands,
    reports,
    displays,
  ].flatMap((commands) => Object.entries(commands)),
);

async function dispatch(process: Process, [name = '', ...words]: readonly string[]): Promise<number> {
  if (['help', '--help', '-h'].includes(name)) {
    if (words[0] !== undefined && COMMANDS.has(words[0])) return dispatch(process, [words[0], '--help']);
    const lines = [...COMMANDS].map(([each, { summary }]) => `  ${each.padEnd(16)}${summary}\n`).sort();
    await process.stderr.write(
      `  Available lvm commands:\n  Use 'lvm help <command>' for more information\n   \n${lines.join('')}`,
    );
    return 0;
  }
  const command = COMMANDS.get(name === '--version' ? 'version' : name);
  if (command) return runCommand(process, name, command, words);
  await process.stderr.write("  No such command.  Try 'lvm help'.\n");
  return NO_SUCH_COMMAND;
}

async function shell(process: Process): Promise<number> {
  for (;;) {
    await process.stdout.write('lvm> ');
    const line = await process.stdin.readLine();
    const words = (line?.match(/"[^"]*"|'[^']*'|\S+/g) ?? []).map((word) => word.replace(/^(["'])(.*)\1$/, '$2'));
    if (line === null || words[0] === 'exit' || words[0] === 'quit') {
      await process.stdout.write(line === null ? '\n' : '  Exiting.\n');
      return 0;
    }
    if (words.length > 0) await dispatch(process, words);
  }
}

export const lvm: Program = (process) => {
  const name = programName(process);
  const words = [...(COMMANDS.has(name) ? [name] : []), ...process.argv.slice(1)];
  return words.length === 0 ? shell(process) : dispatch(process, words);
};
