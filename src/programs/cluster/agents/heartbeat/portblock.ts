import { hasCommand } from '../../../../agents/ocf/commands';
import { profileOf } from '../../../../machine/distribution/profile';
import { noticeNotSimulated } from '../../../../machine/support-notice';
import { OCF } from '../../../../pacemaker/executor/agent';
import type { Actions, AgentProcess } from '../scripted';
import { marker } from './marker';

const COMMAND_NOT_FOUND = 127;

async function refuse(run: AgentProcess, text: string): Promise<never> {
  await run.log('ERROR', text);
  return run.process.exit(OCF.notConfigured);
}

async function requireParameters(run: AgentProcess): Promise<void> {
  const { protocol, portno, action } = run.parameters;
  for (const [name, value] of Object.entries({ protocol, portno, action }))
    if (!value) await refuse(run, `Please set OCF_RESKEY_${name}`);
}

const hasValidAction = ({ parameters: { action } }: AgentProcess) => action === 'block' || action === 'unblock';

/** The other actions leave these checks to iptables. */
async function validate(run: AgentProcess): Promise<number> {
  const { protocol, portno, action, direction = 'in' } = run.parameters;
  await requireParameters(run);
  await run.require('iptables');

  if (protocol !== 'tcp' && protocol !== 'udp') await refuse(run, `Invalid protocol ${protocol}!`);
  if (!/^\d+(:\d+)?(,\d+(:\d+)?)*$/.test(portno ?? '')) await refuse(run, `Invalid port number ${portno}!`);
  if (!hasValidAction(run)) await refuse(run, `Invalid action ${action}!`);
  if (!['in', 'out', 'both'].includes(direction)) await refuse(run, `Invalid direction ${direction}!`);
  return OCF.ok;
}

function rulesOf({ parameters }: AgentProcess): string[][] {
  const { protocol = '', portno = '', ip, direction = 'in' } = parameters;
  const rule = (chain: string, address: string, ports: string) => [
    chain,
    '-p',
    protocol,
    address,
    ip || '0.0.0.0/0',
    '-m',
    'multiport',
    ports,
    portno,
    '-j',
    'DROP',
  ];
  return [
    ...(direction === 'out' ? [] : [rule('INPUT', '-d', '--dports')]),
    ...(direction === 'in' ? [] : [rule('OUTPUT', '-s', '--sports')]),
  ];
}

const isThere = async ({ process }: AgentProcess, rule: string[]) =>
  (await process.capture(['iptables', '-C', ...rule])).status === 0;

/** As recorded, Debian 12's agent never finds its rules: it adds them twice, and removes none. */
function noticeDebianDefect({ process }: AgentProcess): void {
  if (!profileOf(process.machine).pacemaker.portblockKeepsRules) return;

  const what = "the failure of Debian 12's portblock to remove its rules";
  process.transact((world, { name }) => noticeNotSimulated(world, name, what));
}

/** Stopping does the opposite of starting, so a stopped `unblock` blocks. A failure has the status of iptables. */
const change = (starts: boolean) => async (run: AgentProcess) => {
  await requireParameters(run);
  if (!hasValidAction(run)) return OCF.error;

  const blocks = (run.parameters.action === 'block') === starts;
  marker(run, 'portblock').set(starts);
  if (!hasCommand(run.process.machine, 'iptables')) return blocks ? COMMAND_NOT_FOUND : OCF.ok;

  for (const rule of rulesOf(run)) {
    if ((await isThere(run, rule)) === blocks) continue;

    const status = await run.process.run(['iptables', blocks ? '-I' : '-D', ...rule]);
    if (status !== 0) return status;
    noticeDebianDefect(run);
  }
  return OCF.ok;
};

async function monitor(run: AgentProcess): Promise<number> {
  await requireParameters(run);
  let isBlocked = false;
  for (const rule of rulesOf(run)) isBlocked ||= await isThere(run, rule);
  // A block stays started after its partner has lifted it.
  const runs = isBlocked ? run.parameters.action === 'block' : marker(run, 'portblock').isSet;
  return runs ? OCF.ok : OCF.notRunning;
}

/** ocf:heartbeat:portblock: drops a port's packets while its service moves, so that clients wait instead of being refused. */
export const actions: Actions = {
  start: change(true),
  stop: change(false),
  monitor,
  status: monitor,
  'validate-all': validate,
};
