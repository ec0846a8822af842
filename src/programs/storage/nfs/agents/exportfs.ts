/** ocf:heartbeat:exportfs: directories that are exported, whether a server runs or not. */

import { entryOf } from '../../../../kernel/records';
import { exists, normalizePath, peekInode, realPath } from '../../../../machine/files';
import { OCF } from '../../../../pacemaker/executor/agent';
import { exportTable } from '../../../../servers/nfs/access';
import { commaList } from '../../../../servers/nfs/exports';
import { keepLines, linesOf, NFSD, RMTAB } from '../../../../servers/nfs/state';
import type { Actions, AgentProcess } from '../../../cluster/agents/scripted';

type Action = (run: AgentProcess, directories: readonly string[]) => Promise<number> | number;

/** `whenAbsent`: the result where a directory or the tool is missing, for actions that then have what they want. */
function checked(action: Action, whenAbsent?: number) {
  return async (run: AgentProcess) => {
    const { parameters, process } = run;
    const { machine } = process;
    for (const name of ['directory', 'fsid', 'clientspec'])
      if (!entryOf(parameters, name)) await run.exit(OCF.notConfigured, `${name}: required parameter not set`);
    const { directory = '', fsid = '', CRM_meta_interval: interval } = parameters;
    const directories = (directory.match(/\S+/g) ?? []).map((path) => normalizePath(path));
    const missing = directories.find((path) => peekInode(machine, path)?.kind !== 'directory');
    if (whenAbsent !== undefined && !Number(interval) && (missing || !exists(machine, '/usr/sbin/exportfs'))) {
      if (missing && whenAbsent === OCF.ok) await run.log('ERROR', `${missing} does not exist or is not a directory`);
      await run.log('INFO', 'environment is invalid, resource considered stopped');
      return whenAbsent;
    }
    if (missing)
      await run.exit(whenAbsent === undefined ? OCF.notConfigured : OCF.notInstalled, `${missing} does not exist`);
    await run.require('exportfs');
    if (fsid.includes(',')) await run.exit(OCF.notConfigured, `${fsid} cannot contain a comma`);
    if (directories.length > 1 && !/^\d+$/.test(fsid))
      await run.exit(OCF.notConfigured, 'use integer fsid when exporting multiple directories');
    return action(
      run,
      directories.map((path) => realPath(machine, path)),
    );
  };
}

const isExported = ({ process, parameters }: AgentProcess, directory: string) =>
  exportTable(process.machine).some(({ path, client }) => path === directory && client === parameters.clientspec);

/** The list of a directory's clients travels in the directory itself. */
function backupOf({ parameters }: AgentProcess, directory: string): string | undefined {
  const name = parameters.rmtab_backup || '.rmtab';
  return name === 'none' ? undefined : `${directory}/${name}`;
}

function backUp(run: AgentProcess, directory: string): void {
  const backup = backupOf(run, directory);
  const clients = linesOf(run.process.machine, RMTAB).filter((line) => line.includes(`:${directory}:`));
  if (backup) run.process.transact((world, machine) => keepLines(world, machine, backup, clients));
}

async function restore(run: AgentProcess, directory: string): Promise<void> {
  const backup = backupOf(run, directory);
  if (!backup) return;
  if (!exists(run.process.machine, backup))
    return run.log('WARNING', `rmtab backup ${backup} not found or not readable.`);
  run.process.transact((world, machine) =>
    keepLines(
      world,
      machine,
      RMTAB,
      [RMTAB, backup].flatMap((path) => linesOf(machine, path)),
    ),
  );
}

const monitor: Action = (run, directories) => {
  if (!directories.every((directory) => isExported(run, directory))) return OCF.notRunning;
  for (const directory of directories) backUp(run, directory);
  return OCF.ok;
};

const start: Action = async (run, directories) => {
  if (monitor(run, directories) === OCF.ok) return OCF.ok;
  const { clientspec, fsid, options } = run.parameters;
  await run.log('INFO', 'Exporting file system(s) ...');
  for (const [at, directory] of directories.entries()) {
    const words = [
      ...commaList(options).filter((word) => !word.startsWith('fsid=')),
      `fsid=${at ? Number(fsid) + at : fsid}`,
    ];
    const command = ['exportfs', '-v', '-o', words.join(','), `${clientspec}:${directory}`];
    if (!(await run.logged(...command))) await run.exit(OCF.error, `exportfs failed - ${command.join(' ')}`);
    await run.log('INFO', `directory ${directory} exported`);
  }
  for (const directory of directories) await restore(run, directory);
  return OCF.ok;
};

async function outwaitLeases(run: AgentProcess): Promise<void> {
  const file = `${NFSD}/nfsv4leasetime`;
  const seconds = Number.parseInt(linesOf(run.process.machine, file)[0] ?? '', 10) + 2;
  if (!(seconds > 0))
    return run.log('WARNING', `Unable to read NFSv4 lease time from ${file}, file not found or not readable`);
  await run.log('INFO', `Sleeping ${seconds} seconds to accommodate for NFSv4 lease expiry`);
  await run.process.sleep(seconds * 1000);
}

const stop: Action = async (run, directories) => {
  const { process, parameters } = run;
  const exported = directories.filter((directory) => isExported(run, directory));
  if (exported.length === 0) return OCF.ok;
  await run.log('INFO', 'Un-exporting file system ...');
  const hasSwitches = exists(process.machine, `${NFSD}/threads`);
  for (const directory of exported) {
    backUp(run, directory);
    if (!(await run.logged('exportfs', '-v', '-u', `${parameters.clientspec}:${directory}`)))
      await run.exit(OCF.error, 'Failed to un-export file system(s)');
    if (parameters.unlock_on_stop && !run.isTrue('unlock_on_stop')) continue;
    if (hasSwitches) await run.log('INFO', `Unlocked NFS export ${directory}`);
    else
      await run.log(
        'WARNING',
        `Unable to unlock NFS export ${directory}, ${NFSD}/unlock_filesystem not found or not writable`,
      );
  }
  if (run.isTrue('wait_for_leasetime_on_stop')) await outwaitLeases(run);
  if (!hasSwitches && !linesOf(process.machine, '/proc/modules').some((line) => line.startsWith('nfsd ')))
    await process.stderr.write('grep: /proc/net/rpc/nfsd.export/content: No such file or directory\n');
  await run.log('INFO', 'Un-exported file system(s)');
  return OCF.ok;
};

export const actions: Actions = {
  start: checked(start),
  stop: checked(stop, OCF.ok),
  monitor: checked(monitor, OCF.notRunning),
  status: checked(monitor, OCF.notRunning),
  'validate-all': checked(() => OCF.ok),
};
