import { absent } from '../../../agents/ocf/absent';
import { agentLog } from '../../../agents/ocf/agent-log';
import type { DaemonBehaviour } from '../../../machine/daemon';
import { exists } from '../../../machine/files';
import { logTo } from '../../../machine/log';
import type { ServiceBehaviour } from '../../../machine/service';
import { type AgentBehaviour, type AgentCall, type AgentResult, OCF } from '../../../pacemaker/executor/agent';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import type { Services } from '../../kit/family';
import { BoothError, configPath, readConfig } from './boothd/config';
import { ends, handlers, spawnDaemon, startDaemon } from './boothd/daemon';
import { handlerEnded } from './boothd/election';
import { memberOf } from './boothd/member';

const daemonFor = (machine: Machine, path: string | undefined) =>
  machine.booth?.find(({ config, pid }) => config.path === path && machine.processes[pid]);

/** Whether a start has worked; else the journal says why. */
function starts(world: World, machine: Machine, pid: number, start: () => void): boolean {
  try {
    start();
    return true;
  } catch (error) {
    if (!(error instanceof BoothError)) throw error;
    const from = { identifier: 'booth', pid, unit: machine.processes[pid]?.unit ?? null, priority: 3 };
    for (const line of error.message.split('\n')) logTo(world, machine, { ...from, message: `[error] ${line}` });
    return false;
  }
}

const arbitrator: ServiceBehaviour = {
  options: / -c \S+/,
  start(world, machine, pid) {
    const path = configPath(/ -c (\S+)/.exec(machine.processes[pid]?.command ?? '')?.[1]);
    const runs = starts(world, machine, pid, () => startDaemon(world, machine, pid, readConfig(world, machine, path)));
    return runs ? { kind: 'starting', readyAfter: 20 } : { kind: 'failed', status: 1, after: 20 };
  },
  stop: () => 10,
  ended() {},
  executed(world, machine, { env }, how) {
    const pid = daemonFor(machine, env.BOOTH_CONF_PATH)?.pid ?? 0;
    const member = memberOf(world, { machine: machine.name, pid, ticket: env.BOOTH_TICKET ?? '' });
    const status = how.kind === 'exited' ? how.status : 128;
    if (member) handlerEnded(member, status === 0 ? null : `exit code ${status}`);
  },
};

const boothd: DaemonBehaviour = {
  signal(_world, machine, pid, signal) {
    if (!['USR1', 'CHLD', 'PIPE', 'WINCH'].includes(signal)) delete machine.processes[pid];
  },
};

function validate(call: AgentCall, path: string): AgentResult | undefined {
  if (exists(call.machine, path)) return undefined;
  agentLog(call, 'ERROR', `${path} does not exist`);
  return { rc: OCF.notInstalled };
}

const hasBooth = ({ machine }: AgentCall) => exists(machine, '/usr/sbin/boothd');

const NO_PROGRAM = 'boothd: required binary not installed';

/** The package is installed, but its daemon's file is gone. */
function withoutProgram(call: AgentCall): AgentResult {
  if (call.action === 'start' || call.action === 'validate-all') return { rc: OCF.notInstalled, reason: NO_PROGRAM };
  if (call.action === 'monitor' && call.intervalMs > 0) return { rc: OCF.error, reason: NO_PROGRAM };

  agentLog(call, 'INFO', NO_PROGRAM);
  return { rc: call.action === 'stop' ? OCF.ok : OCF.notRunning };
}

const hasPackage = ({ machine }: AgentCall) => Object.keys(machine.packages).some((name) => name.startsWith('booth'));

/** ocf:pacemaker:booth-site. Without booth it does what it does in a world that hasn't loaded this. */
const site: AgentBehaviour = {
  begin: (call) => (hasBooth(call) && call.action !== 'monitor' ? 1050 : absent.begin(call)),
  finish(call) {
    if (!hasBooth(call)) return hasPackage(call) ? withoutProgram(call) : absent.finish(call);
    const { world, machine, action, parameters } = call;
    const path = configPath(parameters.config);
    const running = daemonFor(machine, path);
    if (action === 'monitor') return { rc: running ? OCF.ok : OCF.notRunning };
    if (action === 'validate-all') return validate(call, path) ?? { rc: OCF.ok };
    if (!['start', 'stop', 'restart', 'reload'].includes(action)) return { rc: OCF.unimplemented };
    if (running && action !== 'start') delete machine.processes[running.pid];
    if (action === 'stop' || daemonFor(machine, path)) return { rc: OCF.ok };
    const command = `boothd daemon -c ${path}`;
    const spawn = () => spawnDaemon(world, machine, command, readConfig(world, machine, path));
    return { rc: starts(world, machine, machine.nextPid, spawn) ? OCF.ok : OCF.error };
  },
};

export const services: Services = {
  units: { 'booth@.service': arbitrator, 'booth-arbitrator.service': arbitrator },
  daemons: { boothd },
  agents: { 'ocf:pacemaker:booth-site': site },
  handlers,
  reactions: [ends],
};
