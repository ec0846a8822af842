/** ocf:heartbeat:iscsi, from its manual page and the recording test/recordings/san/iscsi-agent.jsonl. */
import { resolveHost } from '../../../network/resolve';
import { OCF } from '../../../pacemaker/executor/agent';
import { Status, sessionsOf } from '../../../servers/iscsid/state';
import { blockDevices } from '../../../storage/devices';
import type { Session } from '../../../world/iscsi';
import type { Actions, AgentProcess } from '../../cluster/agents/scripted';

const POLL_MS = 1000;

const toolOf = (run: AgentProcess) => run.parameters.iscsiadm || 'iscsiadm';

/** The portal with an address in place of a host name. It has a port only if the parameter has. */
function portalOf({ process, parameters: { portal = '' } }: AgentProcess): string {
  return portal.replace(/^[^:]+/, (host) => resolveHost(process.world, process.machineName, host)[0] ?? host);
}

function sessionOf(run: AgentProcess): Session | undefined {
  const wanted = portalOf(run);
  return sessionsOf(run.process.machine).find(
    ({ target, portal: { address, port } }) =>
      target === run.parameters.target && (wanted === address || wanted === `${address}:${port}`),
  );
}

/** Runs iscsiadm and gives its output. Ends the agent if it fails. */
async function iscsiadm(run: AgentProcess, ...words: string[]): Promise<string> {
  const { status, stdout, stderr } = await run.process.capture([toolOf(run), ...words]);
  await run.process.stderr.write(stderr);
  if (status === 0) return stdout;

  await run.process.stdout.write(stdout);
  if (status !== Status.noDaemon || run.action !== 'start') return run.process.exit(OCF.error);

  await run.log('WARNING', 'iscsid.startup probably not correctly set in /etc/iscsi/iscsid.conf');
  return run.process.exit(OCF.notInstalled);
}

async function changeSession(run: AgentProcess, option: '--login' | '--logout'): Promise<void> {
  const { target = '' } = run.parameters;
  await run.process.stdout.write(await iscsiadm(run, '-m', 'node', '-T', target, '-p', portalOf(run), option));
}

async function discover(run: AgentProcess): Promise<void> {
  const { portal = '', target = '', discovery_type } = run.parameters;
  const offered = await iscsiadm(run, '-m', 'discovery', '-t', discovery_type || 'sendtargets', '-p', portal);
  if (offered.split(/\s/).includes(target)) return;

  await run.process.stdout.write(offered);
  await run.exit(OCF.error, `target ${target} not found at portal ${portal}`);
}

/** The link always has a port. For a portal without one, the real agent was seen to wait for ever too. */
async function waitForDisk(run: AgentProcess): Promise<void> {
  const prefix = `disk/by-path/ip-${portalOf(run)}-iscsi-${run.parameters.target}`;
  while (!blockDevices(run.process.machine).some(({ links }) => links.some((link) => link.startsWith(prefix)))) {
    await run.log('WARNING', `waiting for udev to create /dev/${prefix}`);
    await run.process.sleep(POLL_MS);
  }
}

async function monitor(run: AgentProcess): Promise<number> {
  for (let session = sessionOf(run); session; session = sessionOf(run)) {
    if (session.state === 'LOGGED_IN') return OCF.ok;
    if (session.state !== 'NEW' && !run.isTrue('try_recovery')) {
      const details = await iscsiadm(run, '-m', 'session', '-r', `${session.sid}`, '-P', '1');
      return run.exit(OCF.error, `iscsiadm output: ${details.trimEnd()}`);
    }
    await run.process.sleep(POLL_MS);
  }
  return OCF.notRunning;
}

async function start(run: AgentProcess): Promise<number> {
  if ((await monitor(run)) === OCF.ok) {
    await run.log('INFO', `iscsi ${portalOf(run)} ${run.parameters.target} already running`);
    return OCF.ok;
  }

  await discover(run);
  await changeSession(run, '--login');
  if (!run.parameters.udev || run.isTrue('udev')) await waitForDisk(run);
  return OCF.ok;
}

async function stop(run: AgentProcess): Promise<number> {
  if (sessionOf(run)) await changeSession(run, '--logout');
  else await run.log('INFO', `iscsi ${run.parameters.target} already stopped`);
  return OCF.ok;
}

/** `withoutTool` is the action's status on a node that has no iscsiadm. */
function validated(action: Actions[string], withoutTool: number): Actions[string] {
  return async (run) => {
    if (!run.parameters.portal) return run.exit(OCF.notConfigured, 'portal parameter not set');
    if (!run.parameters.target) return run.exit(OCF.notConfigured, 'target parameter not set');

    const { status } = await run.process.capture([toolOf(run), '--version']);
    return status === 0 ? action(run) : run.exit(withoutTool, 'iscsi initiator utilities not installed or not setup');
  };
}

export const actions: Actions = {
  start: validated(start, OCF.notInstalled),
  stop: validated(stop, OCF.ok),
  status: validated(monitor, OCF.notRunning),
  monitor: validated(monitor, OCF.notRunning),
  'validate-all': validated(() => OCF.ok, OCF.notInstalled),
};
