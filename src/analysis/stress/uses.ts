/** What the running resources use of each other, as it can be seen on their nodes. */

import { domainNameIn, guestOn, VIRTUAL_DOMAIN } from '../../agents/facts/virtual-domain';
import { entryOf } from '../../kernel/records';
import { isSysctlOn } from '../../network/sysctl';
import { deviceNamed, findDevice } from '../../storage/devices';
import { graftAt, isUnder } from '../../storage/mounts';
import type { Machine } from '../../world/machine';
import type { BlockDevice } from '../../world/storage';
import type { ProcessRecord } from '../../world/unit';
import { pathOf } from '../facts/meaning';
import { modelOf } from '../facts/model';
import type { Primitive } from '../facts/primitives';
import { isKeptApart } from '../judge/colocations';
import { isSocketOf } from '../judge/listeners';
import { ask } from '../judge/request';
import { holderOf } from '../judge/roles';
import { addressesOf, configurationOf, type Service } from '../judge/services';
import type { Baseline } from './baseline';
import { machinesOf } from './topology';

/** A primitive in its service, on a node where it runs. */
export interface Member {
  readonly primitive: Primitive;
  readonly service: Service;
  readonly machine: Machine;
}

export interface Use {
  readonly user: Member;
  readonly provider: Member;
  readonly through: 'mount' | 'address' | 'device' | 'socket' | 'locks';
  readonly what: string;
  /** The user can't start without it. Otherwise they only have to share a node. */
  readonly isNeededToStart: boolean;
}

export function usesIn(baseline: Baseline): Use[] {
  const { world, topology } = baseline;
  const members = topology.services.flatMap((service) =>
    service.primitives.flatMap((primitive): Member[] => {
      const machine = holderOf(machinesOf(topology, world), primitive.id);
      return machine ? [{ primitive, service, machine }] : [];
    }),
  );
  const clusterOf = ({ machine }: Member) => topology.nodes.find((node) => node.machine === machine.name)?.cluster;
  return members.flatMap((user) =>
    members
      .filter((provider) => provider !== user && clusterOf(provider) === clusterOf(user))
      .flatMap((provider) => {
        const use =
          mountUse(user, provider) ??
          deviceUse(user, provider) ??
          lockUse(user, provider) ??
          addressUse(user, provider, baseline) ??
          socketUse(user, provider, baseline);
        return use ? { user, provider, ...use } : [];
      }),
  );
}

type Seen = Omit<Use, 'user' | 'provider'> | undefined;

const socketsOf = ({ machine, primitive }: Member) =>
  machine.network.sockets.filter((socket) => isSocketOf(primitive.type, socket));

function processesOf(member: Member): ProcessRecord[] {
  const pids = socketsOf(member).map(({ pid }) => pid);
  return Object.values(member.machine.processes).filter(
    ({ pid, unit }) => pids.includes(pid) || unit === `${member.primitive.type}.service`,
  );
}

/** The settings by which a server finds its data. Its configuration names many other paths that it may never open. */
const DATA_SETTING = /"(?:documentRoot|root|datadir|log|errorLog)":"(\/[^"]*)"/g;

/** The paths in a resource's parameters, its processes' command lines, and the configuration that they have read. */
export function pathsOf(member: Member): string[] {
  const inProcesses = processesOf(member).flatMap(({ command, cwd = '', daemon }) => [
    cwd,
    ...command.split(/[\s=]/),
    ...[...(daemon?.memory ?? '').matchAll(DATA_SETTING)].map(([, path = '']) => path),
  ]);
  return [...Object.values(member.primitive.parameters), ...inProcesses].filter((path) => path.startsWith('/'));
}

/** The images and devices of a resource's guest. */
function disksOf({ machine, primitive: { type, parameters } }: Member): string[] {
  const guest = type === VIRTUAL_DOMAIN ? guestOn(machine, domainNameIn(machine, parameters.config)) : undefined;
  return guest?.disks.map(({ source }) => source) ?? [];
}

/** Whether two members are on different nodes by design, so that a path means different files to them. */
function neverMeet(one: Member, other: Member): boolean {
  const cib = one.machine.pacemaker?.cib;
  if (!cib || one.machine === other.machine) return false;
  return isKeptApart(modelOf(cib), configurationOf(cib).colocations, one.service.id, other.service.id);
}

function mountUse(user: Member, provider: Member): Seen {
  const { directory } = provider.primitive;
  if (directory === undefined || user.primitive.directory === directory) return undefined;
  const isUsed = [...pathsOf(user), ...disksOf(user)].some((path) => isUnder(path, directory));
  return isUsed && !neverMeet(user, provider)
    ? { through: 'mount', what: directory, isNeededToStart: true }
    : undefined;
}

/** The devices under a mounted file system or a guest, from the top down. */
function stackOf(member: Member): BlockDevice[] {
  const { machine } = member;
  const { directory } = member.primitive;
  const top = directory === undefined ? undefined : graftAt(machine, directory)?.volume;
  const tops = top ? [deviceNamed(machine, top)] : disksOf(member).map((path) => findDevice(machine, path));
  const stack = new Set(tops.filter((device) => device !== undefined));
  for (const { below } of stack)
    for (const name of below) for (const device of [deviceNamed(machine, name) ?? []].flat()) stack.add(device);
  return [...stack];
}

function deviceUse(user: Member, { primitive: { type, parameters } }: Member): Seen {
  const group = `/dev/${parameters.vgname ?? parameters.volgrpname}/`;
  const minors = Object.values(user.machine.drbd ?? {}).flatMap(({ name, minor }) =>
    name === parameters.drbd_resource ? `drbd${minor}` : [],
  );
  const isProvided = ({ name, mapping = '', type: kind }: BlockDevice) => {
    if (type === 'drbd') return minors.includes(name);
    if (!/^LVM(-activate)?$/.test(type) || kind !== 'lvm') return false;
    const path = pathOf(`/dev/mapper/${mapping}`);
    return parameters.lvname ? path === group + parameters.lvname : path.startsWith(group);
  };
  const device = stackOf(user).find(isProvided);
  return device && { through: 'device', what: device.mapping ?? device.name, isNeededToStart: true };
}

function lockUse({ primitive, machine }: Member, { primitive: { type } }: Member): Seen {
  const volume = primitive.directory
    ? entryOf(machine.volumes, graftAt(machine, primitive.directory)?.volume ?? '')
    : undefined;
  const isUsed =
    type === 'controld'
      ? primitive.type === 'lvmlockd' || volume?.coherent
      : type === 'lvmlockd' && primitive.parameters.vg_access_mode === 'lvmlockd';
  return isUsed ? { through: 'locks', what: type, isNeededToStart: true } : undefined;
}

function addressUse(user: Member, { primitive: { address } }: Member, { endpoints }: Baseline): Seen {
  if (address === undefined) return undefined;
  const sockets = socketsOf(user);
  // MariaDB binds to absent addresses too. So does the kernel's iSCSI target, which is safest with its address started last.
  const bindsFreely = user.primitive.type === 'iSCSITarget' || isSysctlOn(user.machine, 'net/ipv4/ip_nonlocal_bind');
  if (sockets.some((socket) => socket.address === address && socket.process !== 'mariadbd') && !bindsFreely)
    return { through: 'address', what: address, isNeededToStart: true };
  // A clone listens on every node, wherever the address goes.
  const isReachedThere =
    user.service.kind !== 'clone' &&
    endpoints.some(
      (each) =>
        each.address === address && each.service === user.service.id && sockets.some(({ port }) => port === each.port),
    );
  return isReachedThere ? { through: 'address', what: address, isNeededToStart: false } : undefined;
}

/** A web server uses another server of its node if its answer goes wrong in a copy of the world without that one. */
function socketUse(user: Member, provider: Member, { world, observation, topology, endpoints }: Baseline): Seen {
  const { machine, service } = provider;
  const isLocal = addressesOf(service).length === 0 && !endpoints.some((each) => each.service === service.id);
  if (machine !== user.machine || service === user.service || service.kind === 'clone' || !isLocal) return undefined;
  const pids = processesOf(provider).map(({ pid }) => pid);
  if (pids.length === 0) return undefined;
  const without: Machine = {
    ...machine,
    processes: Object.fromEntries(Object.entries(machine.processes).filter(([, { pid }]) => !pids.includes(pid))),
    network: { ...machine.network, sockets: machine.network.sockets.filter(({ pid }) => !pids.includes(pid)) },
  };
  const copy = { ...world, machines: { ...world.machines, [machine.name]: without } };
  const isMissed = observation.addresses
    .flatMap(({ answers }) => answers)
    .filter((answer) => answer.service === user.service.id && !answer.problem)
    .filter((answer) => socketsOf(user).some(({ port }) => port === answer.port))
    // Without what was last seen, another page can't pass for an edit.
    .some((answer) => ask(copy, answer, topology.services, { ...answer, seen: undefined }).problem);
  return isMissed ? { through: 'socket', what: provider.primitive.type, isNeededToStart: false } : undefined;
}
