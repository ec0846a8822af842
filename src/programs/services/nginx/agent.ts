import { notSimulated } from '../../../kernel/support';
import { exists } from '../../../machine/files';
import { noticeNotSimulated } from '../../../machine/support-notice';
import { fetchAtOnce } from '../../../network/http-client';
import { parseUrl } from '../../../network/url';
import { OCF } from '../../../pacemaker/executor/agent';
import { runningNginx } from '../../../servers/nginx/server';
import type { Actions, AgentProcess } from '../../cluster/agents/scripted';

const BINARY = '/usr/sbin/nginx';
/** The agent checks once a second whether the server has exited. */
const EXIT_WAIT_MS = 1000;

const pathOf = ({ parameters }: AgentProcess) => parameters.configfile || '/etc/nginx/nginx.conf';
const pidOf = (run: AgentProcess) => runningNginx(run.process.machine, pathOf(run));

async function validate(run: AgentProcess): Promise<number> {
  const { machine } = run.process;
  if (!exists(machine, BINARY))
    return run.exit(OCF.notInstalled, "nginx binary not found! Please verify you've installed it");
  if (!exists(machine, pathOf(run))) return run.exit(OCF.notInstalled, `Configuration file ${pathOf(run)} not found!`);
  return (await run.logged(BINARY, '-t', '-c', pathOf(run))) ? OCF.ok : OCF.notConfigured;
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
  const response = target && run.process.transact((world, machine) => fetchAtOnce(world, machine.name, target));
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

const signal = (name: string) => async (run: AgentProcess) => {
  const pid = pidOf(run);
  return pid === undefined || (await run.logged('kill', `-${name}`, String(pid))) ? OCF.ok : OCF.error;
};

/** ocf:heartbeat:nginx */
export const actions: Actions = {
  async start(run) {
    if (pidOf(run) !== undefined) return OCF.ok;
    const checked = await validate(run);
    if (checked !== OCF.ok) return checked;
    const options = run.parameters.options?.match(/\S+/g) ?? [];
    return (await run.logged(BINARY, ...options, '-c', pathOf(run))) ? OCF.ok : OCF.error;
  },
  async stop(run) {
    if (pidOf(run) === undefined) return OCF.ok;
    const rc = await signal('TERM')(run);
    await run.process.sleep(EXIT_WAIT_MS);
    return rc;
  },
  reload: signal('HUP'),
  monitor,
  status: (run) => (pidOf(run) === undefined ? OCF.notRunning : OCF.ok),
  'validate-all': validate,
};
