import { hasCommand } from '../../../../agents/ocf/commands';
import { notSimulated } from '../../../../kernel/support';
import { inPrefix, isAddress, networkOf } from '../../../../network/addresses';
import { OCF } from '../../../../pacemaker/executor/agent';
import type { Route } from '../../../../world/network';
import type { Actions, AgentProcess } from '../scripted';

const LOST = '[findif] failed';

/** A stop succeeds wherever the other actions refuse to begin. */
const refuse = (run: AgentProcess, status: number, reason: string) =>
  run.exit(run.action === 'stop' ? OCF.ok : status, reason);

async function checkParameters(run: AgentProcess): Promise<void> {
  const { ipaddress, table } = run.parameters;
  if (!ipaddress)
    await refuse(run, OCF.notConfigured, 'Please set OCF_RESKEY_ipaddress to the preferred source IP address!');
  if (table && table !== 'main') await refuse(run, OCF.notConfigured, notSimulated('A routing table other than main'));
}

/** The addresses that the agent can see. */
const addressesOf = ({ process: { machine } }: AgentProcess) =>
  hasCommand(machine, 'ip') ? machine.network.nics.flatMap((nic) => nic.addresses.map((own) => ({ ...own, nic }))) : [];

/** A start makes the network's route depend on the address, and Linux drops that route when the address is removed. */
const hasLostNetwork = (run: AgentProcess) =>
  isPreferred(run) && !addressesOf(run).some(({ address }) => address === run.parameters.ipaddress);

/** A validation and a probe need only a network for the address. */
async function validate(run: AgentProcess): Promise<number> {
  await checkParameters(run);

  const { ipaddress = '' } = run.parameters;
  if (!isAddress(ipaddress)) return run.exit(run.isProbe ? OCF.error : OCF.notConfigured, LOST);

  const isReached = addressesOf(run).some(({ nic, address, prefix }) => nic.up && inPrefix(ipaddress, address, prefix));
  return isReached && !hasLostNetwork(run) ? OCF.ok : run.exit(OCF.error, LOST);
}

/** Ends the agent unless the node has the address. */
async function served(run: AgentProcess) {
  await checkParameters(run);

  const { ipaddress, cidr_netmask: mask = '' } = run.parameters;
  const own = addressesOf(run).find(({ address }) => address === ipaddress);
  if (!own) {
    const reason = `We are not serving [${ipaddress}], hence can not make it a preferred source address`;
    return refuse(run, OCF.notInstalled, reason);
  }

  const prefix = /^\d+$/.test(mask) ? Number(mask) : own.prefix;
  return { source: own.address, device: own.nic.name, local: `${networkOf(own.address, prefix)}/${prefix}` };
}

function destinationOf({ parameters: { destination } }: AgentProcess): string {
  return !destination || destination === '0.0.0.0/0' ? 'default' : destination;
}

const routeOf = (run: AgentProcess) =>
  run.process.machine.network.routes.find(({ destination }) => destination === destinationOf(run));

const isPreferred = ({ process, parameters }: AgentProcess) =>
  process.machine.network.routes.some(({ source }) => source === parameters.ipaddress);

async function monitor(run: AgentProcess): Promise<number> {
  if (run.isProbe) await validate(run);
  else if ((await served(run)).local !== destinationOf(run) && !routeOf(run))
    return run.exit(OCF.error, 'no matching route exists');
  return isPreferred(run) ? OCF.ok : OCF.notRunning;
}

async function start(run: AgentProcess): Promise<number> {
  if ((await monitor(run)) === OCF.ok) return OCF.ok;

  const { source, device, local } = await served(run);
  const destination = destinationOf(run);
  run.process.transact((_world, { network }) => {
    for (const route of network.routes)
      if (route.destination === destination && route.device === device) route.source = source;
    const direct: Route = { destination: local, gateway: null, device, metric: 0, source, protocol: 'kernel' };
    network.routes.push(direct);
  });
  return OCF.ok;
}

async function stop(run: AgentProcess): Promise<number> {
  const { ipaddress } = run.parameters;
  const other = !isPreferred(run) && routeOf(run)?.source;
  run.process.transact((_world, { network }) => {
    network.routes = network.routes.filter(({ source, protocol }) => source !== ipaddress || protocol !== 'kernel');
    for (const route of network.routes) if (route.source === ipaddress) route.source = null;
  });

  await served(run);
  if (!other) return OCF.ok;
  return run.exit(OCF.error, 'The address you specified to stop does not match the preferred source address');
}

/** ocf:heartbeat:IPsrcaddr: the address that the node's own connections come from. */
export const actions: Actions = { start, stop, monitor, status: monitor, 'validate-all': validate };
