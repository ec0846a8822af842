import { guestState, guestsOn } from '../../agents/facts/virtual-domain';
import { ConfigSyntaxError, lastValue, newSection, parseCorosyncConf, sectionsOf } from '../../corosync/config';
import { recover } from '../../kernel/expected-errors';
import { memoize, weakMemoize } from '../../kernel/memoize';
import { entryOf, mapValues } from '../../kernel/records';
import { peekInode, readFileIfThere } from '../../machine/files';
import { isTrue } from '../../pacemaker/scheduler/values/interval';
import { loadState } from '../../programs/network/firewall/permanent';
import type { CorosyncState } from '../../world/corosync';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { type AlertFacts, alertFacts } from './alerts';
import { isIdle, listedNodes } from './clusters';
import { ownAddresses } from './corosync';
import { type DrbdFacts, drbdFacts } from './drbd';
import { modelOf } from './model';
import { type NetworkFacts, networkFacts } from './network';
import { type ResourceFacts, resourceFacts } from './resources';
import { type InitiatorFacts, initiatorFacts, type TargetFacts, targetFacts } from './san';
import { type SiteFacts, siteFacts } from './sites';
import { enablementFacts, type UnitFacts } from './units';

/**
 * The facts that a lab's CEL expressions can read. Every field is always present. The field names are part of the lab
 * format.
 */
export interface WorldFacts {
  /** Simulated seconds since the world began. */
  readonly now: number;
  /** No cluster is computing or running a transition. Also true without a cluster. Meant for `settling: '!idle'`. */
  readonly idle: boolean;
  /** SELinux's labels can deny access. False only in a lab that switches them off. */
  readonly enforcesLabels: boolean;
  readonly machines: Readonly<Record<string, MachineFacts>>;
  /** The hypervisor's virtual networks. */
  readonly networks: Readonly<Record<string, NetworkFacts>>;
}

export interface MachineFacts {
  readonly running: boolean;
  /** Powered on, but not yet fully booted. */
  readonly booting: boolean;
  /** Its disk held an operating system at the latest boot. */
  readonly installed: boolean;
  /** The value of `now` when its latest completed boot began. */
  readonly bootedAt: number;
  /** It starts with its hypervisor. */
  readonly autostart: boolean;
  readonly cpus: number;
  readonly memoryMib: number;
  /** The size of its system disk's image. It can be 0 for a machine that came with the start world. */
  readonly diskGib: number;
  /** The network that each interface is plugged into. */
  readonly networks: Readonly<Record<string, string>>;
  /** Interfaces that a default route goes through. */
  readonly defaultRoutes: readonly string[];
  /** Listening TCP sockets: `192.168.90.210:3306`, `*:80`. */
  readonly listening: readonly string[];
  /** Mounted devices other than the system disk: `sdb`, `dm-0`. */
  readonly mounted: readonly string[];
  /** The state of each guest that a node runs, by name: `booting`, `running`, `paused`, `failed` and others. */
  readonly guests: Readonly<Record<string, string>>;
  /** The virtual addresses of which its keepalived is master. */
  readonly vrrpAddresses: readonly string[];
  readonly hostname: string;
  /** Addresses by interface name, e.g. `machines.node1.addresses.eth1`. */
  readonly addresses: Readonly<Record<string, readonly string[]>>;
  /** The same with their prefix lengths: `192.168.90.110/24`. */
  readonly cidrs: Readonly<Record<string, readonly string[]>>;
  readonly packages: readonly string[];
  /** It lists only common services, but an expression can name any unit outright: `units['nfs-server'].enabled`. */
  readonly units: Readonly<Record<string, UnitFacts>>;
  readonly firewall: {
    readonly running: boolean;
    /** The services that the default zone allows permanently, and (`runtime`) now. */
    readonly permanent: readonly string[];
    readonly runtime: readonly string[];
    /** The ports that were opened by number in the default zone, such as `80/tcp`. */
    readonly permanentPorts: readonly string[];
    readonly runtimePorts: readonly string[];
  };
  readonly cluster: ClusterFacts;
  readonly site: SiteFacts;
  readonly alerts: AlertFacts;
  readonly target: TargetFacts;
  readonly initiator: InitiatorFacts;
  readonly drbd: DrbdFacts;
  /** The disks that the running sbd watches, and its watchdog's timeout in seconds; 0 while it doesn't run. */
  readonly sbd: { readonly disks: readonly string[]; readonly timeout: number };
}

/** The cluster according to one machine's configuration and daemons. */
export interface ClusterFacts {
  /** It has a corosync.conf. */
  readonly configured: boolean;
  readonly name: string;
  /** Names of the nodes in corosync.conf, sorted. */
  readonly nodes: readonly string[];
  /** corosync runs. */
  readonly running: boolean;
  /** The address of link 0 in the running corosync, by node name. */
  readonly link0: Readonly<Record<string, string>>;
  /** Its own addresses on the links of the running corosync, the preferred link first. */
  readonly links: readonly string[];
  readonly members: readonly string[];
  readonly quorate: boolean;
  readonly votes: number;
  readonly expectedVotes: number;
  /** Which of `auto_tie_breaker`, `last_man_standing`, `two_node` and `wait_for_all` are on in the running corosync. */
  readonly quorumOptions: readonly string[];
  /** Name of the DC; empty while none is known. */
  readonly dc: string;
  /** Names of the full members that are online, sorted. `offline` has the rest of the CIB's `nodes` section. */
  readonly online: readonly string[];
  readonly offline: readonly string[];
  readonly standby: readonly string[];
  readonly maintenance: readonly string[];
  /** Primitives in this machine's CIB by id. */
  readonly resources: Readonly<Record<string, ResourceFacts>>;
}

/** The services that labs can query. One that isn't installed is neither active nor enabled. */
const UNITS = [
  'pcsd',
  'corosync',
  'corosync-qdevice',
  'corosync-qnetd',
  'pacemaker',
  'firewalld',
  'sshd',
  'postfix',
  'chronyd',
  'httpd',
  'php-fpm',
  'mariadb',
  'mysqld',
  'libvirtd',
  'target',
  'iscsi',
];

export const worldFacts = weakMemoize((world: World): WorldFacts => {
  let machines: WorldFacts['machines'] | undefined;
  return {
    now: world.now / 1000,
    enforcesLabels: world.enforcesLabels === true,
    idle: isIdle(world),
    networks: mapValues(world.networks, networkFacts),
    // By far the most expensive part, which many conditions don't read.
    get machines() {
      machines ??= mapValues(world.machines, (each) => machineFacts(each, world.epoch + world.now));
      return machines;
    },
  };
});

/** Facts parsed from a machine's files. They are expensive, so they are cached until the files change. */
interface FileFacts {
  readonly enablement: Readonly<Record<string, Omit<UnitFacts, 'active'>>>;
  /** What firewalld's permanent configuration allows. */
  readonly openings: ReturnType<typeof openingsOf>;
}

type ConfiguredCluster = Pick<ClusterFacts, 'configured' | 'name' | 'nodes'>;

/** By /etc, because the root changes with every line that is logged. `sources` is whatever else the facts depend on. */
const fileCache = new WeakMap<object, { sources: readonly unknown[]; facts: FileFacts }>();

function fileFacts(machine: Machine): FileFacts {
  const { root, packages, mounts } = machine;
  const { etc = root, usr } = root.entries;
  const sources = [packages, mounts, usr, peekInode(machine, '/run/systemd')];
  const known = fileCache.get(etc);
  if (known?.sources.every((source, at) => source === sources[at])) return known.facts;
  const facts = {
    enablement: Object.fromEntries(UNITS.map((unit) => [unit, enablementFacts(machine, `${unit}.service`)])),
    openings: openingsOf(packages.firewalld ? loadState(machine) : null),
  };
  fileCache.set(etc, { sources, facts });
  return facts;
}

// The largest facts rarely change, and an exam reads the facts after every event.
const packageNames = weakMemoize((packages: Machine['packages']) => Object.keys(packages).sort());
const commonUnits = weakMemoize((enablement: FileFacts['enablement']) =>
  weakMemoize((units: Machine['units']) =>
    mapValues(enablement, (facts, unit) => ({ active: units[`${unit}.service`]?.active === 'active', ...facts })),
  ),
);

const siteOf = weakMemoize(siteFacts);
const alertsOf = weakMemoize(alertFacts);
const targetOf = weakMemoize(targetFacts);
const initiatorOf = weakMemoize(initiatorFacts);
const drbdOf = weakMemoize(drbdFacts);

const facts = new WeakMap<Machine, MachineFacts>();

/** `now` in unix milliseconds. */
function machineFacts(machine: Machine, now: number): MachineFacts {
  let known = facts.get(machine);
  if (!known) {
    const { nics, sockets, routes, firewall } = machine.network;
    const byNic = <T>(read: (nic: (typeof nics)[number]) => T) =>
      Object.fromEntries(nics.map((nic) => [nic.name, read(nic)]));
    const [runtime, runtimePorts] = openingsOf(firewall);
    known = {
      running: machine.power === 'running',
      booting: machine.power === 'booting',
      installed: !machine.blank,
      bootedAt: machine.bootedAt / 1000,
      autostart: machine.autostart,
      cpus: machine.cpus,
      memoryMib: machine.memoryMib,
      diskGib: (machine.systemDisk?.size ?? 0) / 2 ** 30,
      networks: byNic(({ network }) => network ?? ''),
      listening: sockets.flatMap(({ protocol, address, port }) => (protocol === 'tcp' ? `${address}:${port}` : [])),
      defaultRoutes: routes.flatMap(({ destination, device }) => (destination === 'default' ? device : [])),
      mounted: Object.entries(machine.volumes ?? {}).flatMap(([device, { disk }]) => (disk ? device : [])),
      guests: Object.fromEntries(guestsOn(machine).map((guest) => [guest.name, guestState(guest)])),
      vrrpAddresses: (machine.keepalived?.instances ?? []).flatMap(({ state, config }) =>
        state === 'MASTER' ? config.addresses.map(({ address }) => address) : [],
      ),
      hostname: machine.hostname,
      addresses: byNic(({ addresses }) => addresses.map(({ address }) => address)),
      cidrs: byNic(({ addresses }) => addresses.map(({ address, prefix }) => `${address}/${prefix}`)),
      packages: packageNames(machine.packages),
      // Any write in /etc outdates these two, and a command waits while a lab's invariants are checked.
      get units() {
        return commonUnits(fileFacts(machine).enablement)(machine.units);
      },
      get firewall() {
        const [permanent, permanentPorts] = fileFacts(machine).openings;
        return { running: firewall !== null, runtime, runtimePorts, permanent, permanentPorts };
      },
      cluster: clusterFacts(machine, configuredCluster(machine), now),
      // These read files, and most conditions ask for none of them.
      get site() {
        return siteOf(machine);
      },
      get alerts() {
        return alertsOf(machine);
      },
      get target() {
        return targetOf(machine);
      },
      get initiator() {
        return initiatorOf(machine);
      },
      get drbd() {
        return drbdOf(machine);
      },
      sbd: { disks: machine.sbd?.disks ?? [], timeout: (machine.sbd?.watchdogMs ?? 0) / 1000 },
    };
    facts.set(machine, known);
  }
  return known;
}

function openingsOf(firewall: Machine['network']['firewall']): [services: string[], ports: string[]] {
  const zone = firewall && entryOf(firewall.zones, firewall.defaultZone);
  return [zone?.services ?? [], zone?.ports ?? []];
}

function clusterFacts(machine: Machine, conf: ConfiguredCluster, now: number): ClusterFacts {
  const { corosync } = machine;
  const nameOf = (id: number) => corosync?.settings.nodes.find((node) => node.nodeId === id)?.name ?? String(id);
  const members = corosync ? corosync.quorum.members.map(nameOf).sort() : [];
  const cib = machine.pacemaker?.cib ?? null;
  return {
    ...conf,
    running: corosync !== null,
    link0: corosync ? linkAddresses(corosync) : {},
    links: corosync ? ownAddresses(corosync) : [],
    members,
    quorate: corosync?.quorum.quorate ?? false,
    votes: corosync?.quorum.totalVotes ?? 0,
    expectedVotes: corosync?.quorum.expectedVotes ?? 0,
    quorumOptions: corosync ? quorumOptions(corosync) : [],
    dc: machine.pacemaker?.controller.dc ?? '',
    ...nodeFacts(cib),
    resources: cib ? resourceFacts(cib, now) : {},
  };
}

function quorumOptions({ settings: { quorum } }: CorosyncState): string[] {
  const options = {
    auto_tie_breaker: quorum.autoTieBreaker,
    last_man_standing: quorum.lastManStanding,
    two_node: quorum.twoNode,
    wait_for_all: quorum.waitForAll,
  };
  return Object.entries(options).flatMap(([name, isOn]) => (isOn ? name : []));
}

function configuredCluster(machine: Machine): ConfiguredCluster {
  const text = readFileIfThere(machine, '/etc/corosync/corosync.conf');
  return text === undefined ? { configured: false, name: '', nodes: [] } : clusterIn(text);
}

const clusterIn = memoize((text: string): ConfiguredCluster => {
  // A file that corosync can't read names no cluster and no nodes.
  const config = recover(ConfigSyntaxError, newSection(''), () => parseCorosyncConf(text));
  const totem = sectionsOf(config, 'totem')[0];
  const nodelist = sectionsOf(config, 'nodelist')[0];
  const nodes = sectionsOf(nodelist, 'node').map(
    (node) => lastValue(node, 'name') ?? lastValue(node, 'ring0_addr') ?? '',
  );
  return { configured: true, name: lastValue(totem, 'cluster_name') ?? '', nodes: nodes.sort() };
});

function linkAddresses({ settings, links, nodeId: own }: CorosyncState): Record<string, string> {
  const local = Object.values(links).find((each) => each['0'])?.['0']?.localAddress;
  const addressOf = (id: number) => (id === own ? local : links[id]?.['0']?.remoteAddress) ?? '';
  return Object.fromEntries(settings.nodes.map(({ name, nodeId }) => [name ?? String(nodeId), addressOf(nodeId)]));
}

/** Node states as the CIB has them. */
function nodeFacts(cib: Element | null): Pick<ClusterFacts, 'online' | 'offline' | 'standby' | 'maintenance'> {
  const nodes = cib ? listedNodes(cib) : [];
  const named = (isOnline: boolean) => nodes.flatMap(({ name, online }) => (online === isOnline ? name : [])).sort();
  const marked = (key: string) =>
    cib ? modelOf(cib).nodes.flatMap(({ name, attributes }) => (isTrue(attributes.get(key)) ? name : [])) : [];
  return {
    online: named(true),
    offline: named(false),
    standby: marked('standby').sort(),
    maintenance: marked('maintenance').sort(),
  };
}
