/** ocf:heartbeat:nfsnotify: tells clients of version 3 that their server is another one. It counts as running while the same statd does. */
import { exists, removeFileIfThere } from '../../../../machine/files';
import { OCF } from '../../../../pacemaker/executor/agent';
import { commaList } from '../../../../servers/nfs/exports';
import { keepLines, linesOf } from '../../../../servers/nfs/state';
import type { Actions, AgentProcess } from '../../../cluster/agents/scripted';

function filesOf({ process }: AgentProcess) {
  const id = process.env.OCF_RESOURCE_INSTANCE ?? 'default';
  const directory = `/run/resource-agents/nfsnotify_${id}/`;
  return { current: `${directory}/rpc.statd_${id}.pid`, previous: `${directory}/rpc.statd_${id}.pid.prev` };
}

const statd = ({ process }: AgentProcess) => String(process.machine.units['rpc-statd.service']?.mainPid || '');

async function validate(run: AgentProcess): Promise<number> {
  await run.require('/usr/sbin/sm-notify');
  return OCF.ok;
}

async function monitor(run: AgentProcess): Promise<number> {
  const [noted] = linesOf(run.process.machine, filesOf(run).current);
  if (noted === undefined) return OCF.notRunning;
  if (noted === statd(run)) return OCF.ok;
  await run.reason(`${noted} for rpc.statd is no longer running, sm-notify needs to re-notify clients`);
  return OCF.error;
}

async function start(run: AgentProcess): Promise<number> {
  if ((await monitor(run)) === OCF.ok) return OCF.ok;
  const { process, parameters } = run;
  const { current, previous } = filesOf(run);
  const pid = statd(run);
  if (!pid) {
    await run.log('INFO', 'rpc.statd is not running');
    return OCF.notRunning;
  }
  process.transact((world, machine) => keepLines(world, machine, current, [pid]));
  await run.log('INFO', `PID file (pid:${pid} at ${current}) created for rpc.statd.`);
  if (linesOf(process.machine, previous)[0] === pid) await run.log('INFO', 'Renotifying clients');
  const command = ['sm-notify', '-f', ...(parameters.notify_args?.match(/\S+/g) ?? [])];
  if (!parameters.source_host) {
    await run.log('INFO', 'sending notifications on default source address.');
    if (await process.run(command))
      await run.exit(OCF.error, 'sm-notify execution failed, view syslog for more information');
  }
  for (const host of commaList(parameters.source_host)) {
    await run.log('INFO', `sending notifications with source address ${host}`);
    if (await process.run([...command, '-v', host]))
      await run.exit(
        OCF.error,
        `sm-notify with source host set to [ ${host} ] failed. view syslog for more information`,
      );
  }
  return OCF.ok;
}

function stop(run: AgentProcess): number {
  const { current, previous } = filesOf(run);
  run.process.transact((world, machine) => {
    if (exists(machine, current)) keepLines(world, machine, previous, linesOf(machine, current));
    removeFileIfThere(machine, current, world.epoch + world.now);
  });
  return OCF.ok;
}

export const actions: Actions = { start, stop, monitor, reload: start, 'validate-all': validate };
