import { randomHex } from '../../../kernel/random';
import { credentialsFor } from '../../../machine/accounts';
import { changeOwner, exists, makeDirectory, normalizePath, parentPath } from '../../../machine/files';
import { addProcess } from '../../../machine/systemd/processes';

import { hashOf } from '../../../servers/mysql/accounts';
import { serverOptions, serverSettings } from '../../../servers/mysql/config';
import { flavourOf, isMariadb } from '../../../servers/mysql/flavour';
import { initialise, isEmpty, isInitialised, report, startMysql } from '../../../servers/mysql/server';
import type { Process, Program } from '../../../shell/process';
import { attend, orRefuse } from '../../kit/database';
import { programName } from '../../kit/program';
import { attempt, refuse } from '../../kit/refusal';

const INSTALL_MS = 2500;

function settingsOf(process: Process, args: readonly string[]) {
  const settings = orRefuse(
    () => serverSettings(process.machine, args),
    (reason) => `${programName(process)}: ${reason}`,
  );
  return Object.assign(settings, { datadir: normalizePath(settings.datadir, process.cwd) });
}

/** Without `--user` the files are root's, and the server can't use them. */
async function install(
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
async function serve(process: Process, args: readonly string[]): Promise<void> {
  const { pid, failure } = process.transact((world, machine) => {
    const command = [flavourOf(machine).binary, ...args].join(' ');
    const pid = addProcess(world, machine, { command, unit: null, uid: process.credentials.uid });
    const failure = startMysql(world, machine, pid, args);
    if (failure) delete machine.processes[pid];
    return { pid, failure };
  });
  if (failure) refuse(failure);
  await attend(process, pid);
}

function serverTool(run: (process: Process, args: string[]) => Promise<void>): Program {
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

export const mysqld = serverTool(async (process, args) => {
  if (args.includes('--print-defaults')) {
    const options = orRefuse(() =>
      serverOptions(
        process.machine,
        args.filter((word) => word !== '--print-defaults'),
      ),
    );
    return process.stdout.write(
      `${programName(process)} would have been started with the following arguments:\n${options.join(' ')} \n`,
    );
  }
  const how = !isMariadb(process.machine) && args.find((word) => /^--initialize(-insecure)?$/.test(word));
  if (!how) return serve(process, args);
  const settings = settingsOf(
    process,
    args.filter((word) => word !== how),
  );
  if (!isEmpty(process.machine, settings.datadir))
    refuse('[ERROR] [Server] --initialize specified but the data directory has files in it. Aborting.');
  const password = how === '--initialize' ? process.transact((world) => randomHex(world, 12)) : '';
  await install(process, settings, hashOf(password));
  if (!password) return;
  const logger = {
    pid: process.pid,
    log: settings.log_error ?? null,
    owner: credentialsFor(process.machine, settings.user ?? '') ?? process.credentials,
  };
  const line = process.transact((world, machine) =>
    report(world, machine, logger, 'Note', `A temporary password is generated for root@localhost: ${password}`),
  );
  if (!logger.log) await process.stderr.write(`${line}\n`);
});

export const mysqldSafe = serverTool(async (process, args) => {
  const { datadir, user = 'mysql', pid_file: pidFile } = settingsOf(process, args);
  const owner = credentialsFor(process.machine, user);
  if (owner && pidFile && !exists(process.machine, parentPath(pidFile)))
    orRefuse(() =>
      process.transact((world, machine) =>
        makeDirectory(machine, parentPath(pidFile), {
          as: process.credentials,
          time: world.epoch + world.now,
          uid: owner.uid,
          gid: owner.gid,
        }),
      ),
    );
  await process.stdout.write(`mysqld_safe Starting mariadbd daemon with databases from ${datadir}\n`);
  await serve(process, [...args, `--user=${user}`]);
});

export const installDb = serverTool(async (process, args) => {
  const own = /^--(force|rpm|auth-root-authentication-method=(normal|socket))$/;
  const settings = settingsOf(
    process,
    args.filter((word) => !own.test(word)).map((word) => word.replace('--ldata=', '--datadir=')),
  );
  if (isInitialised(process.machine, settings.datadir))
    return process.stdout.write('mysql.user table already exists!\nRun mysql_upgrade, not mysql_install_db\n');
  await process.stdout.write(`Installing MariaDB/MySQL system tables in '${settings.datadir}' ...\n`);
  await install(process, settings, args.some((word) => word.endsWith('-method=normal')) ? '' : undefined);
  await process.stdout.write('OK\n');
});
