import { hasCommand } from '../../../agents/ocf/commands';
import { processIn } from '../../../agents/ocf/signals';
import { fetchStatusPage, statusPageHangs } from '../../../agents/ocf/status-page';
import { notSimulated } from '../../../kernel/support';
import { exists, readFileIfThere } from '../../../machine/files';
import { processesOf } from '../../../machine/process-records';
import { noticeNotSimulated } from '../../../machine/support-notice';
import { parseUrl } from '../../../network/url';
import { OCF } from '../../../pacemaker/executor/agent';
import type { Actions, AgentProcess } from '../../cluster/agents/scripted';

const BINARY = '/usr/sbin/nginx';
/** The agent checks once a second whether the server has exited, ten times at most. */
const EXIT_WAIT_MS = 1000;
const STOP_ATTEMPTS = 10;

const pathOf = ({ parameters }: AgentProcess) => parameters.configfile || '/etc/nginx/nginx.conf';
const configOf = (run: AgentProcess) => readFileIfThere(run.process.machine, pathOf(run)) ?? '';

/** The default of `httpd` is Apache's program, so nginx is found only where Apache isn't installed. */
function binaryOf({ process, parameters }: AgentProcess): string | undefined {
  const paths = [parameters.httpd || '/usr/sbin/httpd', BINARY];
  return paths.find((path) => hasCommand(process.machine, path));
}

function pidOf(run: AgentProcess): number | undefined {
  const pidFile = /^[ \t]*pid[ \t]+["']?([^\s;"']+)/m.exec(configOf(run))?.[1] ?? '/run/nginx.pid';
  return processIn(run.process.machine, pidFile);
}

const passesTest = (run: AgentProcess) => run.logged(binaryOf(run) ?? '', '-t', '-c', pathOf(run));

async function validate(run: AgentProcess): Promise<number> {
  const port = /^[ \t]*listen[ \t]+(?:\S*:)?(\d+)[\s;]/m.exec(configOf(run))?.[1] ?? 80;
  // As recorded, the agent rejects its own default, which has no path.
  const url = run.parameters.status10url || `http://localhost:${port}`;
  if (!/^http:\/\/.*\//.test(url)) return run.exit(OCF.invalidParameter, `Invalid STATUSURL ${url}`);
  return (await passesTest(run)) ? OCF.ok : OCF.notConfigured;
}

async function monitor(run: AgentProcess): Promise<number> {
  if (pidOf(run) === undefined) return OCF.notRunning;
  const {
    OCF_CHECK_LEVEL: depth = '0',
    status10url,
    status10regex,
    external_monitor30_cmd: command = '',
  } = run.parameters;
  // pcs adds a monitor for each depth by default; one whose test nobody has set up looks only at the process.
  const { test20url, test20conffile } = run.parameters;
  const tests = [undefined, status10url, test20url || test20conffile, command];
  if (!tests[Math.min(3, Math.floor(Number(depth) / 10))]) {
    const what = `the failure of an nginx monitor of depth ${depth} that has no test`;
    if (Number(depth) >= 10) run.process.transact((world, { name }) => noticeNotSimulated(world, name, what));
    return OCF.ok;
  }
  if (Number(depth) >= 30) return (await run.logged('sh', '-c', command)) ? OCF.ok : OCF.error;
  if (Number(depth) >= 20) return run.exit(OCF.notConfigured, notSimulated('A monitor of depth 20', 'depth 10 or 30'));
  const target = parseUrl(status10url ?? '');
  while (status10url && statusPageHangs(run.process.world, run.process.machine, status10url, 'curl'))
    await run.process.sleep(EXIT_WAIT_MS);

  const response = target && run.process.transact((world, machine) => fetchStatusPage(world, machine, target));
  const pattern = status10regex || 'Reading: [0-9]+ Writing: [0-9]+ Waiting: [0-9]+';
  const { status } = await run.process.capture([
    'sh',
    '-c',
    'printf %s "$0" | grep -Eiq -e "$1"',
    response?.body ?? '',
    pattern,
  ]);
  return status === 0 ? OCF.ok : OCF.error;
}

async function start(run: AgentProcess): Promise<number> {
  const running = pidOf(run);
  if (running !== undefined) {
    await run.log('INFO', `nginx already running (pid ${running})`);
    return OCF.ok;
  }

  if (!(await passesTest(run))) return OCF.notInstalled;

  const options = run.parameters.options?.match(/\S+/g) ?? [];
  return (await run.logged(binaryOf(run) ?? '', ...options, '-c', pathOf(run))) ? OCF.ok : OCF.error;
}

async function terminate(run: AgentProcess, pid: number): Promise<void> {
  for (let attempt = 0; attempt < STOP_ATTEMPTS && run.process.machine.processes[pid]; attempt++) {
    await run.log('INFO', `Killing nginx PID ${pid}`);
    await run.process.capture(['kill', String(pid)]);
    await run.process.sleep(EXIT_WAIT_MS);
  }
  if (run.process.machine.processes[pid]) await run.log('INFO', `nginx still running (${pid}).`);
}

/** It finds them by the configuration file on their command line, which a worker doesn't have. */
async function endLeftovers(run: AgentProcess): Promise<void> {
  for (const signal of ['TERM', 'HUP', 'KILL']) {
    const left = processesOf(run.process.machine).filter(
      ({ command }) => command.startsWith('nginx: master') && command.includes(pathOf(run)),
    );
    if (left.length === 0) return;

    await run.process.capture(['kill', `-${signal}`, ...left.map(({ pid }) => String(pid))]);
    await run.log('INFO', `nginxd children were signalled (SIG${signal})`);
    await run.process.sleep(EXIT_WAIT_MS);
  }
}

async function stop(run: AgentProcess): Promise<number> {
  const pid = pidOf(run);
  if (pid !== undefined) await terminate(run, pid);

  await endLeftovers(run);
  return OCF.ok;
}

async function reload(run: AgentProcess): Promise<number> {
  const pid = pidOf(run);
  return pid === undefined || (await run.logged('kill', '-HUP', String(pid))) ? OCF.ok : OCF.error;
}

/** `whenAbsent` is the action's result without the program or its configuration, even if a server still runs. */
function checked(action: Actions[string], whenAbsent?: number): Actions[string] {
  return (run) => {
    if (!binaryOf(run))
      return whenAbsent ?? run.exit(OCF.notInstalled, "nginx binary not found! Please verify you've installed it");
    if (exists(run.process.machine, pathOf(run))) return action(run);

    return whenAbsent ?? run.exit(OCF.notConfigured, `Cannot parse config file [${pathOf(run)}]`);
  };
}

/** ocf:heartbeat:nginx */
export const actions: Actions = {
  start: checked(start),
  stop: checked(stop, OCF.ok),
  reload: checked(reload),
  monitor: checked(monitor, OCF.notRunning),
  status: checked((run) => (pidOf(run) === undefined ? OCF.notRunning : OCF.ok), OCF.notRunning),
  'validate-all': checked(validate),
};
