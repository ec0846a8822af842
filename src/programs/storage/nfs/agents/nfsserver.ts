/** ocf:heartbeat:nfsserver: the server and its daemons, by systemd or, where there is one, by an init script. */
import { exists } from '../../../../machine/files';
import { holdLogs } from '../../../../machine/held-files';
import { isSuspended } from '../../../../machine/process-records';
import { findUnitFile } from '../../../../machine/unitload';
import { isActive } from '../../../../machine/units';
import { OCF } from '../../../../pacemaker/executor/agent';
import { commaList } from '../../../../servers/nfs/exports';
import { offers } from '../../../../servers/nfs/rpc';
import { CLIENTS, keepLines, linesOf, SCOPE } from '../../../../servers/nfs/state';
import type { Actions, AgentProcess } from '../../../cluster/agents/scripted';
import { bindInfodir, unbindInfodir } from './infodir';

const initScript = ({ process, parameters }: AgentProcess) =>
  [parameters.nfs_init_script, '/etc/init.d/nfs-kernel-server'].find((path) => path && exists(process.machine, path));

const runs = ({ process }: AgentProcess, daemon: string) => isActive(process.machine, `${daemon}.service`);
const systemctl = ({ process }: AgentProcess, verb: string, daemon: string) => process.run(['systemctl', verb, daemon]);

const daemonsOf = (run: AgentProcess) =>
  run.isTrue('nfsv4_only') ? ['nfs-idmapd'] : ['rpcbind', 'nfs-mountd', 'nfs-idmapd', 'rpc-statd'];

/** Gives whether it has worked. */
async function tellServer(run: AgentProcess, verb: string): Promise<boolean> {
  const script = initScript(run);
  return (await run.process.capture(script ? [script, verb] : ['systemctl', verb, 'nfs-server'])).status === 0;
}

/** The real agent lets this through. Under the cluster nobody reads it. */
async function showStatd(run: AgentProcess): Promise<void> {
  const { process } = run;
  if (!process.env.HA_LOGFACILITY && !run.isTrue('nfsv4_only'))
    await process.run(['systemctl', '-n0', '--no-pager', 'status', 'rpc-statd'], {
      env: { ...process.env, LC_ALL: 'C' },
    });
}

async function validate(run: AgentProcess): Promise<number> {
  const { nfs_shared_infodir: infodir, CRM_meta_clone: clone, nfs_smnotify_retry_time: retry = '' } = run.parameters;
  if (!initScript(run) && findUnitFile(run.process.machine, 'nfs-server.service').kind === 'missing')
    await run.exit(OCF.notInstalled, 'No init script or systemd unit file detected for nfs server');
  if (clone && infodir)
    await run.exit(OCF.notConfigured, 'This RA does not support clone mode when a shared info directory is in use.');
  if (/\D/.test(retry)) await run.exit(OCF.notConfigured, `Invalid nfs_smnotify_retry_time [${retry}]`);
  return OCF.ok;
}

const isStatdFrozen = ({ process: { machine } }: AgentProcess) =>
  isSuspended(machine, machine.units['rpc-statd.service']?.mainPid ?? 0);

/** An init script knows only whether the unit is active, so a server without threads or rpc.mountd passes. */
async function monitorByInitScript(run: AgentProcess): Promise<number> {
  if (!runs(run, 'nfs-server')) return OCF.notRunning;
  if (run.isTrue('nfsv4_only')) return OCF.ok;
  if (isStatdFrozen(run)) return OCF.notRunning;
  if (runs(run, 'rpc-statd')) return OCF.ok;

  await run.reason('NFS server is up, but the locking daemons are down');
  return OCF.error;
}

async function monitor(run: AgentProcess): Promise<number> {
  await validate(run);
  if (initScript(run)) return monitorByInitScript(run);
  if (!run.process.machine.nfsd || !runs(run, 'nfs-server')) return OCF.notRunning;
  // As recorded, a frozen rpc.statd fails the monitor without a reason, although its unit is active.
  if (!run.isTrue('nfsv4_only') && isStatdFrozen(run)) return OCF.notRunning;

  const down = daemonsOf(run).find((daemon) => !runs(run, daemon));
  if (down) await run.reason(`${down} is not running`);
  else if (!initScript(run)) await showStatd(run);
  return down ? OCF.notRunning : OCF.ok;
}

/** Each is waited for until the action's time is up. */
async function startDaemons(run: AgentProcess): Promise<void> {
  await showStatd(run);
  for (const daemon of daemonsOf(run)) {
    await systemctl(run, 'start', daemon);
    for (let look = 1; ; look++) {
      await run.log('INFO', `Start: ${daemon} i: ${look}`);
      if (runs(run, daemon)) break;
      await run.process.sleep(1000);
    }
  }
}

/** Beside an init script nobody starts rpcbind, without which statd can't run. */
async function startStatdAlone(run: AgentProcess): Promise<void> {
  if (runs(run, 'rpc-statd')) return run.log('INFO', 'rpc.statd already up');
  await run.log('INFO', 'Starting rpc.statd.');
  if (offers(run.process.machine, 'portmapper') && (await systemctl(run, 'start', 'rpc-statd')) === 0) return;
  await run.log('ERROR', 'Failed to start rpc.statd');
  await run.exit(OCF.error, 'Failed to start NFS server locking daemons');
}

/**
 * An nfsdcld that starts with the server opens its database in the shared directory. The init script doesn't stop it, so
 * that directory stays busy.
 */
function openClientDatabase({ process }: AgentProcess): void {
  process.transact((world, machine) => {
    keepLines(world, machine, CLIENTS, linesOf(machine, CLIENTS));
    holdLogs(world, machine, machine.units['nfsdcld.service']?.mainPid ?? 0, [CLIENTS]);
  });
}

async function start(run: AgentProcess): Promise<number> {
  if ((await monitor(run)) === OCF.ok) return OCF.ok;
  const { process, parameters } = run;
  const wasTracking = runs(run, 'nfsdcld');
  await bindInfodir(run);
  await process.run(['modprobe', 'nfsd']);
  process.transact((world, machine) => keepLines(world, machine, SCOPE, [parameters.nfs_server_scope ?? '']));
  await run.log('INFO', 'Starting NFS server ...');
  await (initScript(run) ? startStatdAlone(run) : startDaemons(run));
  if (!(await tellServer(run, 'start'))) await run.exit(OCF.error, 'Failed to start NFS server');
  if (!process.machine.nfsd) await run.exit(OCF.error, 'Failed to start NFS server: /proc/fs/nfsd/threads');
  if (initScript(run) && !wasTracking) openClientDatabase(run);
  if (!run.isTrue('nfs_no_notify') && !run.isTrue('nfsv4_only')) {
    await run.log('INFO', 'executing sm-notify');
    for (const name of commaList(parameters.nfs_ip || process.machine.hostname))
      await process.run(['sm-notify', '-f', '-v', name]);
  }
  await run.log('INFO', 'NFS server started');
  return OCF.ok;
}

/** rpcbind is left running. */
async function stop(run: AgentProcess): Promise<number> {
  await validate(run);
  await run.log('INFO', 'Stopping NFS server ...');
  if (initScript(run) && findUnitFile(run.process.machine, 'nfs-server.service').kind === 'masked')
    await run.exit(OCF.notInstalled, 'Failed to stop NFS server');
  if (!(await tellServer(run, 'stop'))) await run.exit(OCF.error, 'Failed to stop NFS server');
  if (initScript(run)) {
    for (const name of ['sm-notify', 'rpc.statd']) await run.log('INFO', `Stopping ${name}`);
    await systemctl(run, 'stop', 'rpc-statd');
  } else {
    await run.log('INFO', 'Stop: threads');
    for (const daemon of ['rpc-statd', 'nfs-idmapd', 'nfs-mountd', 'nfsdcld', 'rpc-gssd']) {
      await run.log('INFO', `Stop: ${daemon}`);
      if (runs(run, daemon) && (await systemctl(run, 'stop', daemon)))
        await run.exit(OCF.error, `Failed to stop ${daemon}`);
    }
  }
  await unbindInfodir(run);
  await run.log('INFO', 'NFS server stopped');
  return OCF.ok;
}

export const actions: Actions = { start, stop, monitor, 'validate-all': validate };
