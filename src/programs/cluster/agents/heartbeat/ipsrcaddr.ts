import { notSimulated } from '../../../../kernel/support';
import { networkOf } from '../../../../network/addresses';
import { OCF } from '../../../../pacemaker/executor/agent';
import type { Route } from '../../../../world/network';
import type { Actions, AgentProcess } from '../scripted';

async function validate(run: AgentProcess): Promise<number> {
  const { ipaddress, table } = run.parameters;
  if (!ipaddress)
    return run.exit(OCF.notConfigured, 'Please set OCF_RESKEY_ipaddress to the preferred source IP address!');
  return table && table !== 'main'
    ? run.exit(OCF.notConfigured, notSimulated('A routing table other than main'))
    : OCF.ok;
}

const monitor = ({ process, parameters }: AgentProcess) =>
  process.machine.network.routes.some(({ source }) => source === parameters.ipaddress) ? OCF.ok : OCF.notRunning;

/** ocf:heartbeat:IPsrcaddr: the address that the node's own connections come from. */
export const actions: Actions = {
  async start(run) {
    await validate(run);
    if (monitor(run) === OCF.ok) return OCF.ok;
    const { ipaddress: source = '', cidr_netmask: mask = '', destination: given = '0.0.0.0/0' } = run.parameters;
    const { nics, routes } = run.process.machine.network;
    const nic = nics.find(({ addresses }) => addresses.some(({ address }) => address === source));
    const own = nic?.addresses.find(({ address }) => address === source);
    if (!nic || !own)
      return run.exit(
        OCF.invalidParameter,
        `We are not serving [${source}], hence can not make it a preferred source address`,
      );
    const destination = given === '0.0.0.0/0' ? 'default' : given;
    const prefix = /^\d+$/.test(mask) ? Number(mask) : own.prefix;
    const local = `${networkOf(source, prefix)}/${prefix}`;
    if (destination !== local && !routes.some((route) => route.destination === destination))
      return run.exit(OCF.error, `No route to ${given} exists`);
    run.process.transact((_world, { network }) => {
      for (const route of network.routes)
        if (route.destination === destination && route.device === nic.name) route.source = source;
      const direct: Route = {
        destination: local,
        gateway: null,
        device: nic.name,
        metric: 0,
        source,
        protocol: 'kernel',
      };
      network.routes.push(direct);
    });
    return OCF.ok;
  },
  stop({ process, parameters: { ipaddress } }) {
    process.transact((_world, { network }) => {
      network.routes = network.routes.filter(({ source, protocol }) => source !== ipaddress || protocol !== 'kernel');
      for (const route of network.routes) if (route.source === ipaddress) route.source = null;
    });
    return OCF.ok;
  },
  monitor,
  status: monitor,
  'validate-all': validate,
};
