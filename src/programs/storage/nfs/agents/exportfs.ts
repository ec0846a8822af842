/** ocf:heartbeat:exportfs: directories that are exported, whether a server runs or not. */

import { entryOf } from '../../../../kernel/records';
import { exists, normalizePath, peekInode, realPath } from '../../../../machine/files';
import { hasUpdate } from '../../../../machine/packages/updates';
import { OCF } from '../../../../pacemaker/executor/agent';
import { releaseOf } from '../../../../pacemaker/release/profile';
import { exportTable } from '../../../../servers/nfs/access';
import { commaList } from '../../../../servers/nfs/exports';
import { keepLines, linesOf, NFSD, RMTAB } from '../../../../servers/nfs/state';
import { marker } from '../../../cluster/agents/heartbeat/marker';
import type { Actions, AgentProcess } from '../../../cluster/agents/scripted';

type Action = (run: AgentProcess, directories: readonly string[]) => Promise<number> | number;

const directoriesOf = ({ parameters: { directory = '' } }: AgentProcess) =>
  (directory.match(/\S+/g) ?? []).map((path) => normalizePath(path));

async function requireParameters(run: AgentProcess): Promise<void> {
  const needsFsid =
    !releaseOf(run.process.world).agents?.fsidIsOptional && !hasUpdate(run.process.machine, 'resource-agents');
  for (const name of ['directory', ...(needsFsid ? ['fsid'] : []), 'clientspec'])
    if (!entryOf(run.parameters, name)) await run.exit(OCF.notConfigured, `${name}: required parameter not set`);
}

function fsidProblem(run: AgentProcess): string | undefined {
  const { fsid = '' } = run.parameters;
  if (fsid.includes(',')) return `${fsid} cannot contain a comma`;
  if (directoriesOf(run).length > 1 && /\D/.test(fsid)) return 'use integer fsid when exporting multiple directories';
  return undefined;
}

const INVALID_ENVIRONMENT = 'environment is invalid, resource considered stopped';
const NO_PROGRAM = 'exportfs: required binary not installed';

/** What a node that can't export answers. A stop and a probe have what they want, and a monitor fails. */
async function withoutEnvironment(run: AgentProcess, missingDirectory: string | undefined): Promise<number> {
  if (run.action === 'start' || run.action === 'validate-all')
    return missingDirectory
      ? run.exit(OCF.notConfigured, `${missingDirectory} does not exist`)
      : run.exit(OCF.notInstalled, NO_PROGRAM);

  const isRecurring = run.action === 'monitor' && !run.isProbe;
  const problem = missingDirectory ? INVALID_ENVIRONMENT : NO_PROGRAM;
  if (missingDirectory && (isRecurring || run.action === 'stop'))
    await run.log('ERROR', `${missingDirectory} does not exist or is not a directory`);
  if (isRecurring) return run.exit(OCF.error, problem);

  await run.log('INFO', problem);
  return run.action === 'stop' ? OCF.ok : OCF.notRunning;
}

function checked(action: Action) {
  return async (run: AgentProcess) => {
    const { machine } = run.process;
    await requireParameters(run);

    const directories = directoriesOf(run);
    const missing = directories.find((path) => peekInode(machine, path)?.kind !== 'directory');
    if (missing || !exists(machine, '/usr/sbin/exportfs')) return withoutEnvironment(run, missing);

    const problem = fsidProblem(run);
    if (problem) await run.exit(OCF.notConfigured, problem);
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

const monitor: Action = async (run, directories) => {
  // An export that somebody else has made doesn't count, since its options may differ.
  if (!marker(run, 'exportfs').isSet) return OCF.notRunning;

  const missing = directories.find((directory) => !isExported(run, directory));
  if (missing) {
    const level = run.action === 'monitor' && !run.isProbe ? 'ERROR' : 'INFO';
    if (run.action !== 'start')
      await run.log(level, `${missing} not exported to ${run.parameters.clientspec} (stopped).`);
    return OCF.notRunning;
  }
  for (const directory of directories) backUp(run, directory);
  return OCF.ok;
};

const start: Action = async (run, directories) => {
  if ((await monitor(run, directories)) === OCF.ok) return OCF.ok;
  const { clientspec, fsid, options } = run.parameters;
  await run.log('INFO', 'Exporting file system(s) ...');
  for (const [at, directory] of directories.entries()) {
    const words = fsid
      ? [...commaList(options).filter((word) => !word.startsWith('fsid=')), `fsid=${at ? Number(fsid) + at : fsid}`]
      : commaList(options);
    const command = [
      'exportfs',
      '-v',
      ...(words.length > 0 ? ['-o', words.join(',')] : []),
      `${clientspec}:${directory}`,
    ];
    if (!(await run.logged(...command))) await run.exit(OCF.error, `exportfs failed - ${command.join(' ')}`);
    await run.log('INFO', `directory ${directory} exported`);
  }
  for (const directory of directories) await restore(run, directory);
  marker(run, 'exportfs').set(true);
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
  marker(run, 'exportfs').set(false);
  await run.log('INFO', 'Un-exported file system(s)');
  return OCF.ok;
};

async function validate(run: AgentProcess): Promise<number> {
  if (!releaseOf(run.process.world).agents?.validatesParametersOnly) return checked(() => OCF.ok)(run);
  await requireParameters(run);
  const problem = fsidProblem(run);
  if (!problem) return OCF.ok;
  await run.reason(problem);
  return run.exit(OCF.notConfigured, INVALID_ENVIRONMENT);
}

export const actions: Actions = {
  start: checked(start),
  stop: checked(stop),
  monitor: checked(monitor),
  status: checked(monitor),
  'validate-all': validate,
};
