import { isDrbd9 } from '../../../storage/drbd/states';
import type { Endpoint } from '../../../world/drbd';
import type { Machine } from '../../../world/machine';
import { refuse } from '../../kit/errors';
import type { Config } from './config';
import { type End, type Host, isClient, isSameHost, type ResourceConfig, type Volume } from './resource';

export interface Peer {
  readonly name: string;
  readonly isClient: boolean;
  readonly local: Endpoint;
  readonly remote: Endpoint;
}

/** One volume of a resource as it is meant for one machine. */
export interface Plan extends ResourceConfig {
  /** Absent: 0, as in the kernel. */
  readonly volume?: number;
  readonly own: Host & Volume;
  readonly peers: readonly Peer[];
  /** Set if the command names one of several peers. */
  readonly onlyPeer?: string;
  readonly options: Readonly<Record<string, string>>;
}

function peersOf({ hosts, meshes }: ResourceConfig, own: Host, volume: number): Peer[] {
  return hosts.flatMap((host) => {
    const endOf = (mesh: readonly End[], { name }: Host) => mesh.find((end) => end.name === name);
    const mesh = host !== own && meshes.find((each) => endOf(each, own) && endOf(each, host));
    if (!mesh) return [];
    return {
      name: host.name,
      isClient: host.volumes.some((each) => each.number === volume && isClient(each)),
      local: endOf(mesh, own)?.address ?? own.address,
      remote: endOf(mesh, host)?.address ?? host.address,
    };
  });
}

/** The volumes meant by `r0`, `r0/1`, `r0:PEER` or `all`, of resources that have an `on` section with the machine's `uname -n`. */
export function plansFor(machine: Machine, { common, resources }: Config, name: string): Plan[] {
  const { hostname } = machine;
  if (resources.length === 0) refuse('no resources defined!');
  const peer = /:([^/]*)/.exec(name)?.[1];
  const meant = name.replace(/:[^/]*/, '');
  const plans = resources.flatMap((resource) => {
    const host = resource.hosts.find((each) => isSameHost(each.name, hostname, isDrbd9(machine)));
    if (!host) return [];
    const options = Object.assign({}, ...Object.values(common), ...Object.values(resource.sections));
    return host.volumes
      .filter(({ number }) => ['all', resource.name, `${resource.name}/${number}`].includes(meant))
      .map((volume) => ({
        ...resource,
        ...(volume.number > 0 && { volume: volume.number }),
        own: { ...host, ...volume },
        peers: peersOf(resource, host, volume.number),
        options,
      }))
      .filter(({ peers }) => peer === undefined || peers.some((each) => each.name === peer))
      .map((plan) => (peer === undefined || plan.peers.length === 1 ? plan : { ...plan, onlyPeer: peer }));
  });
  return plans.length > 0
    ? plans
    : refuse(
        name === 'all'
          ? `WARN: no normal resources defined for this host (${hostname})!?`
          : `'${name}' not defined in your config (for this host).`,
      );
}
