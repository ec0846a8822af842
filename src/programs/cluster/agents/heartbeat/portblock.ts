import { OCF } from '../../../../pacemaker/executor/agent';
import type { Actions, AgentProcess } from '../scripted';
import { marker } from './marker';

async function validate(run: AgentProcess): Promise<number> {
  const { protocol, portno, action, direction = 'in' } = run.parameters;
  for (const [name, value] of Object.entries({ protocol, portno, action })) {
    if (value) continue;
    await run.log('ERROR', `Please set OCF_RESKEY_${name}`);
    await run.process.exit(OCF.notConfigured);
  }
  await run.require('iptables');
  if (protocol !== 'tcp' && protocol !== 'udp') await run.exit(OCF.notConfigured, `Invalid protocol ${protocol}!`);
  if (!/^\d+(:\d+)?(,\d+(:\d+)?)*$/.test(portno ?? ''))
    await run.exit(OCF.notConfigured, `Invalid port number ${portno}!`);
  if (action !== 'block' && action !== 'unblock') await run.exit(OCF.notConfigured, `Invalid action ${action}!`);
  if (!['in', 'out', 'both'].includes(direction)) await run.exit(OCF.notConfigured, `Invalid direction ${direction}!`);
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

/** Stopping does the opposite of starting, so a stopped `unblock` blocks. */
const change = (starts: boolean) => async (run: AgentProcess) => {
  await validate(run);
  const blocks = (run.parameters.action === 'block') === starts;
  for (const rule of rulesOf(run)) {
    if ((await isThere(run, rule)) !== blocks && !(await run.logged('iptables', blocks ? '-I' : '-D', ...rule)))
      return OCF.error;
  }
  marker(run, 'portblock').set(starts);
  return OCF.ok;
};

async function monitor(run: AgentProcess): Promise<number> {
  await validate(run);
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
