/** Expands a `bundle` element into its implicit resources. */

import { entryOf } from '../../../../kernel/records';
import type { Element } from '../../../../world/xml';
import { childNamed } from '../../../../xml/walk';
import type { Bundle } from '../../model/resource';
import { parseBoolean } from '../../values/interval';
import { childrenNamed } from '../reader';
import { attributeSet, guestConnection, impliedPrimitive } from './implied';

/** The special `addr` of a connection that stands for the name of the node running its container. */
export const ADDRESS_OF_HOST = '#uname';
const REMOTE_PORT = '3121';
const MONITOR = [{ name: 'monitor', interval: '60s' }];

interface Mount {
  readonly source: string;
  readonly target: string;
  readonly options: string | undefined;
  /** Each replica gets a directory of its own below the source. */
  readonly perReplica: boolean;
}

const REMOTE_MOUNTS: readonly Mount[] = [
  { source: '/etc/pacemaker/authkey', target: '/etc/pacemaker/authkey', options: undefined, perReplica: false },
  { source: '/var/log/pacemaker/bundles', target: '/var/log', options: undefined, perReplica: true },
];

/** The command-line syntax of a container runtime. */
interface Dialect {
  readonly always: string;
  readonly hostname: string;
  readonly environment: string;
  readonly hostEntry: (name: string, address: string) => string;
  readonly mount: (source: string, mount: Mount, index: number) => string;
  readonly port: (address: string | null, outside: string, inside: string) => string;
}

const PODMAN: Dialect = {
  always: '',
  hostname: ' -h ',
  environment: ' -e ',
  hostEntry: (name, address) => ` --add-host=${name}:${address}`,
  mount: (source, { target, options }) => ` -v ${source}:${target}${options ? `:${options}` : ''}`,
  port: (address, outside, inside) => ` -p ${address ? `${address}:` : ''}${outside}:${inside}`,
};

const DIALECTS: Record<Bundle['runtime'], Dialect> = {
  podman: PODMAN,
  docker: { ...PODMAN, always: ' --restart=no' },
  rkt: {
    always: '',
    hostname: ' --hostname=',
    environment: ' --environment=',
    hostEntry: (name, address) => ` --hosts-entry=${address}=${name}`,
    mount: (source, { target, options }, index) =>
      ` --volume vol${index},kind=host,source=${source}${options ? `,${options}` : ''} --mount volume=vol${index},target=${target}`,
    port: (address, outside, inside) => ` --port=${inside}:${address ? `${address}:` : ''}${outside}`,
  },
};

export interface BundleDefinition extends Pick<Bundle, 'runtime' | 'image' | 'replicasPerHost' | 'promotedMax'> {
  readonly clone: Element | null;
  readonly replicas: readonly {
    readonly address: string | null;
    readonly ip: Element | null;
    readonly container: Element;
    readonly connection: Element | null;
  }[];
}

/**
 * Generates consecutive IPv4 addresses for replicas. After x.254, numbering continues at .1 in the next /24 network.
 */
export function replicaAddresses(start: string, count: number): string[] {
  let [a = 0, b = 0, c = 0, d = 0] = start.split('.').map(Number);
  return Array.from({ length: count }, () => {
    const address = `${a}.${b}.${c}.${d}`;
    [c, d] = d >= 254 ? [c + 1, 1] : [c, d + 1];
    return address;
  });
}

function mountsOf(bundle: Element): Mount[] {
  return childrenNamed(childNamed(bundle, 'storage'), 'storage-mapping').flatMap(({ attributes }) => {
    const { 'source-dir': plain, 'source-dir-root': root, 'target-dir': target, options } = attributes;
    const source = plain ?? root;
    return source && target ? [{ source, target, options, perReplica: plain === undefined }] : [];
  });
}

function portsOf(network: Element | undefined): [outside: string, inside: string][] {
  return childrenNamed(network, 'port-mapping').flatMap(({ attributes }) => {
    const outside = attributes.port ?? attributes.range;
    return outside ? [[outside, (attributes.port && attributes['internal-port']) || outside]] : [];
  });
}

function implicitClone(id: string, primitive: Element, count: number, perHost: number, promotedMax: number): Element {
  const meta = attributeSet('meta_attributes', {
    ordered: 'true',
    'clone-max': String(count),
    'clone-node-max': String(perHost),
    'globally-unique': String(perHost > 1),
    ...(promotedMax > 0 && { promotable: 'true', 'promoted-max': String(promotedMax) }),
  });
  return {
    name: 'clone',
    attributes: { id: `${id}-${promotedMax > 0 ? 'master' : 'clone'}` },
    children: [meta, primitive],
  };
}

/** The container settings that all replicas of a bundle share. */
interface ContainerSettings {
  readonly dialect: Dialect;
  readonly image: string;
  /** The container's network mode, such as `host`. */
  readonly mode: string | undefined;
  readonly options: string | undefined;
  readonly command: string | undefined;
  /** The port of pacemaker-remoted inside the container. */
  readonly port: string;
  readonly mounts: readonly Mount[];
  readonly ports: readonly (readonly [outside: string, inside: string])[];
  readonly hostEntries: readonly string[];
}

/** The instance attributes of one replica's container resource. */
function containerParameters(
  settings: ContainerSettings,
  name: string,
  address: string | null,
): Record<string, string | undefined> {
  const { dialect, image, mode, options, command, port, mounts, ports, hostEntries } = settings;
  const sourceOf = (mount: Mount): string => (mount.perReplica ? `${mount.source}/${name}` : mount.source);
  const runOptions = [
    dialect.always,
    address ? dialect.hostname + name : '',
    `${dialect.environment}PCMK_stderr=1`,
    mode ? ` --net=${mode}` : '',
    `${dialect.environment}PCMK_remote_port=${port}`,
    ...mounts.map((mount, index) => dialect.mount(sourceOf(mount), mount, index)),
    ...(address || mode !== 'host' ? ports.map(([outside, inside]) => dialect.port(address, outside, inside)) : []),
    options ? ` ${options}` : '',
    ' ',
    ...hostEntries,
  ];
  return {
    image,
    allow_pull: 'true',
    force_kill: 'false',
    reuse: 'false',
    run_opts: runOptions.join(''),
    mount_points: mounts
      .filter(({ perReplica }) => perReplica)
      .map(sourceOf)
      .join(','),
    run_cmd: command,
    monitor_cmd: '/bin/true',
  };
}

/**
 * Expands a bundle. Returns null if it names no container runtime, or has a primitive but no ip-range-start or
 * control-port.
 */
export function defineBundle(bundle: Element): BundleDefinition | null {
  const id = bundle.attributes.id ?? '';
  const engine = bundle.children.find(({ name }) => Object.hasOwn(DIALECTS, name));
  if (!engine) return null;
  const runtime = engine.name as Bundle['runtime'];
  const dialect = DIALECTS[runtime];
  const { image = '', network: mode, options, 'run-command': runCommand } = engine.attributes;
  const number = (name: string): number =>
    Math.max(0, Number.parseInt(entryOf(engine.attributes, name) ?? '', 10) || 0);
  const promotedMax = number('promoted-max') || number('masters');
  const count = number('replicas') || promotedMax || 1;
  const replicasPerHost = number('replicas-per-host') || 1;

  const network = childNamed(bundle, 'network');
  const { 'ip-range-start': range, 'control-port': controlPort, ...host } = network?.attributes ?? {};
  const primitive = childNamed(bundle, 'primitive');
  if (primitive && range === undefined && controlPort === undefined) return null;
  const port = controlPort ?? REMOTE_PORT;
  const addresses = range === undefined ? [] : replicaAddresses(range, count);
  const mounts = [...mountsOf(bundle), ...(primitive ? REMOTE_MOUNTS : [])];
  const ports = [...portsOf(network), ...(primitive ? [[port, port] as const] : [])];
  const hostEntries =
    parseBoolean(host['add-host']) === false ? [] : addresses.map((each, n) => dialect.hostEntry(`${id}-${n}`, each));
  const command = runCommand ?? (primitive && '/usr/sbin/pacemaker-remoted');
  const settings = { dialect, image, mode, options, command, port, mounts, ports, hostEntries };

  const replicas = Array.from({ length: count }, (_, n) => {
    const address = addresses[n] ?? null;
    const containerId = `${id}-${runtime}-${n}`;
    const ipParameters = { ip: address ?? '', nic: host['host-interface'], cidr_netmask: host['host-netmask'] ?? '32' };
    return {
      address,
      ip: address ? impliedPrimitive(`${id}-ip-${address}`, ['heartbeat', 'IPaddr2'], ipParameters, MONITOR) : null,
      container: impliedPrimitive(
        containerId,
        ['heartbeat', runtime],
        containerParameters(settings, `${id}-${n}`, address),
        MONITOR,
      ),
      connection: primitive
        ? guestConnection(`${id}-${n}`, containerId, { addr: address ?? ADDRESS_OF_HOST, port })
        : null,
    };
  });
  const clone = primitive ? implicitClone(id, primitive, count, replicasPerHost, promotedMax) : null;
  return { runtime, image, replicasPerHost, promotedMax, replicas, clone };
}
