/** ocf:heartbeat:lvmlockd */
import { readFileIfThere } from '../../../../machine/files';
import { OCF } from '../../../../pacemaker/executor/agent';
import { LVM_CONF } from '../../../../storage/lvm/config';
import type { ProcessRecord } from '../../../../world/unit';
import type { Actions, AgentProcess } from '../../../cluster/agents/scripted';
import { LOCKD_PID_FILE, LOCKD_SOCKET, lockdProcess, lvmLockspaces } from '../lockd';

const CLOSING_MS = 10_000;

async function validate(run: AgentProcess): Promise<number> {
  await run.require('lvmlockd', 'lvm', 'dlm_tool');
  return OCF.ok;
}

/** The agent knows the daemon only by its PID file. */
function knownDaemon(run: AgentProcess): ProcessRecord | undefined {
  const { machine } = run.process;
  const daemon = lockdProcess(machine);
  if (daemon?.unit) return daemon;

  const noted = readFileIfThere(machine, run.parameters.pidfile ?? LOCKD_PID_FILE);
  return Number(noted) === daemon?.pid ? daemon : undefined;
}

/** The setting stays when the resource stops. */
async function switchOn(run: AgentProcess): Promise<void> {
  const { stdout } = await run.process.capture(['lvmconfig', '--valuesonly', 'global/use_lvmlockd']);
  if (stdout.trim() === '1') return;
  await run.log(
    'INFO',
    stdout ? `setting "use_lvmlockd=1" in ${LVM_CONF} ...` : `adding "use_lvmlockd=1" to ${LVM_CONF} ...`,
  );
  const edit = stdout ? 's/^\\(\\s*use_lvmlockd\\s*=\\).*/\\1 1/' : '$s/$/\\n\\nglobal {\\n    use_lvmlockd = 1\\n}/';
  await run.process.run(['sed', '-i', edit, LVM_CONF]);
}

async function start(run: AgentProcess): Promise<number> {
  const {
    pidfile = LOCKD_PID_FILE,
    socket_path = LOCKD_SOCKET,
    syslog_priority = 'warning',
    adopt = '1',
  } = run.parameters;
  await validate(run);
  await switchOn(run);
  // The real agent goes on whatever it finds.
  await run.log('INFO', 'checking if DLM is started first...');
  const running = knownDaemon(run);
  await run.log('INFO', running ? `lvmlockd already started (pid=${running.pid})` : 'starting lvmlockd...');
  // The real agent starts a second daemon beside one without a PID file. Here the first one goes on alone.
  if (
    lockdProcess(run.process.machine) ||
    (await run.logged('lvmlockd', '-p', pidfile, '-s', socket_path, '-S', syslog_priority, '-A', adopt, '-g', 'dlm'))
  )
    return OCF.ok;
  return run.exit(OCF.error, 'Failed to start lvmlockd');
}

async function stop(run: AgentProcess): Promise<number> {
  const { process } = run;
  await validate(run);

  const running = knownDaemon(run);
  if (!running) {
    await run.log('INFO', 'lvmlockd is not running');
    return OCF.ok;
  }
  const areClosed = () => lvmLockspaces(process.machine).length === 0 || undefined;
  if (!areClosed()) {
    await run.log('INFO', 'stop the lockspaces of shared VG(s)...');
    await run.logged('lvmlockctl', '--stop-lockspaces');
  }
  await run.log('INFO', 'Waiting for all lockspaces to be closed');
  if (!(await process.until(areClosed, CLOSING_MS)))
    return run.exit(OCF.error, 'Failed to close all lockspaces clearly');
  await run.log('INFO', `Killing lvmlockd (pid=${running.pid})`);
  return (await run.logged('kill', '-TERM', `${running.pid}`)) ? OCF.ok : OCF.error;
}

async function monitor(run: AgentProcess): Promise<number> {
  await validate(run);
  if (knownDaemon(run)) return OCF.ok;
  await run.log('INFO', 'lvmlockd not running');
  return OCF.notRunning;
}

export const actions: Actions = { start, stop, monitor, 'validate-all': validate };
