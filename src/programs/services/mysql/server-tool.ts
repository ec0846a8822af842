import { credentialsFor } from '../../../machine/accounts';
import { changeOwner, makeDirectory, normalizePath } from '../../../machine/files';
import { addProcess } from '../../../machine/systemd/processes';
import { serverSettings } from '../../../servers/mysql/config';
import { flavourOf } from '../../../servers/mysql/flavour';
import { initialise, startMysql } from '../../../servers/mysql/server';
import type { Process, Program } from '../../../shell/process';
import { orRefuse, waitInForeground } from '../../kit/database';
import { attempt, refuse } from '../../kit/errors';
import { programName } from '../../kit/program';

const INSTALL_MS = 2500;

export function settingsOf(process: Process, args: readonly string[]) {
  const settings = orRefuse(
    () => serverSettings(process.machine, args),
    (reason) => `${programName(process)}: ${reason}`,
  );
  return Object.assign(settings, { datadir: normalizePath(settings.datadir, process.cwd) });
}

/** Without `--user` the files are root's, and the server can't use them. */
export async function install(
  process: Process,
  { datadir, user }: { datadir: string; user?: string },
  hash?: string,
): Promise<void> {
  const { credentials: as } = process;
  const owner =
    user && as.uid === 0 ? (credentialsFor(process.machine, user) ?? refuse(`chown: invalid user: '${user}'`)) : as;
  await process.sleep(INSTALL_MS);
  orRefuse(
    () =>
      process.transact((world, machine) => {
        const options = { as, time: world.epoch + world.now };
        makeDirectory(machine, datadir, { ...options, parents: true, mode: 0o700 });
        if (user) changeOwner(machine, datadir, owner.uid, -1, options);
        initialise(world, machine, datadir, owner, hash);
      }),
    (reason) => `Installation of system tables in '${datadir}' failed: ${reason}`,
  );
}

/** Starts a server, and stays for as long as it runs. */
export async function serve(process: Process, args: readonly string[]): Promise<void> {
  const { pid, failure } = process.transact((world, machine) => {
    const command = [flavourOf(machine).binary, ...args].join(' ');
    const pid = addProcess(world, machine, { command, unit: null, uid: process.credentials.uid, unconfined: true });
    const failure = startMysql(world, machine, pid, args);
    if (failure) delete machine.processes[pid];
    return { pid, failure };
  });
  if (failure) refuse(failure);
  await waitInForeground(process, pid);
}

export function serverTool(run: (process: Process, args: string[]) => Promise<void>): Program {
  return (process) =>
    attempt(process, () => {
      const args = process.argv.slice(1);
      const { version, comment } = flavourOf(process.machine);
      const name = programName(process);
      if (args.includes('--help'))
        return process.stdout.write(
          `Usage: ${name} [--defaults-file=FILE] [--user=NAME] [--datadir=PATH] [--VARIABLE=VALUE]...\n`,
        );
      if (args.includes('--version') || args.includes('-V'))
        return process.stdout.write(`${name}  Ver ${version} for Linux on x86_64 (${comment})\n`);
      return run(process, args);
    });
}
