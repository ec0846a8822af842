/** The services of keepalived: each virtual IP, with the web server or load balancer that answers there. */

import { memoize } from '../../kernel/memoize';
import type { Machine } from '../../world/machine';
import { addressesOn } from '../facts/network';
import type { Primitive } from '../facts/primitives';
import { isSocketOf } from './listeners';
import type { Configuration, Service } from './services';

/** Stands for the name of the cluster, and the class of its primitives. */
export const VRRP = 'VRRP';

const SERVERS = ['haproxy', 'nginx', 'httpd'];

const listens = ({ network }: Machine, type: string) => network.sockets.some((socket) => isSocketOf(type, socket));

const primitive = (type: string): Primitive => ({
  id: type,
  class: VRRP,
  provider: null,
  type,
  parents: [],
  parameters: {},
  operations: [],
});

/** Memoized, because the judge compares configurations by identity. */
const configurationFor = memoize((key: string): Configuration => {
  const [server, ...addresses] = key.split(' ');
  const services = addresses.map(
    (address): Service => ({
      id: address,
      kind: 'single',
      primitives: [{ ...primitive('keepalived'), id: address, address }, ...(server ? [primitive(server)] : [])],
      disabled: [],
      isDisabled: false,
      isInterleaved: false,
    }),
  );
  return { services, colocations: new Map() };
});

/** Undefined if no keepalived runs. A server that has stopped everywhere is remembered from `before`. */
export function virtualRoutersOf(nodes: readonly Machine[], before?: Configuration): Configuration | undefined {
  const instances = nodes.flatMap(({ keepalived }) => keepalived?.instances ?? []);
  const addresses = new Set(instances.flatMap(({ config }) => config.addresses.map(({ address }) => address)));
  if (addresses.size === 0) return undefined;
  const known = before?.services[0]?.primitives[1]?.type;
  const server = SERVERS.find((type) => type === known || nodes.some((node) => node.keepalived && listens(node, type)));
  return configurationFor([server ?? '', ...[...addresses].sort()].join(' '));
}

/** Whether a machine has a virtual router's address, or runs its server. */
export const provides = (machine: Machine, { address, type }: Primitive): boolean =>
  address === undefined ? listens(machine, type) : addressesOn(machine).includes(address);

/** Whether a service is an address of keepalived with neither a web server nor a load balancer behind it. */
export const isBareRouter = ({ primitives }: Service): boolean =>
  primitives.every((each) => each.class === VRRP && each.address);
