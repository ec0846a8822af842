import { COROSYNC_CONF, ConfigSyntaxError, parseCorosyncConf } from '../corosync/config';
import { clusterOf, clusterOn, isOnLoopback } from '../corosync/identity';
import { effectiveSettings } from '../corosync/settings';
import { exists, listDirectory, peekInode, readFileIfThere } from '../machine/files';
import type { CorosyncSettings } from '../world/corosync';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import type { MachineDetails, MachineRole } from './machine-details';

export const HAPROXY_CONF = '/etc/haproxy/haproxy.cfg';

/** Whether sbd runs on a machine, or will start with its cluster. */
export const usesSbd = (machine: Machine): boolean =>
  machine.sbd !== undefined || exists(machine, '/etc/systemd/system/corosync.service.requires/sbd.service');

const parsed = new WeakMap<object, CorosyncSettings | null>();

/** The settings in a machine's corosync.conf; null if it has none or corosync could not read it. */
function storedSettings(machine: Machine): CorosyncSettings | null {
  const file = peekInode(machine, COROSYNC_CONF);
  if (!file) return null;
  if (!parsed.has(file)) {
    try {
      parsed.set(file, effectiveSettings(parseCorosyncConf(readFileIfThere(machine, COROSYNC_CONF) ?? '')));
    } catch (error) {
      if (!(error instanceof ConfigSyntaxError)) throw error;
      parsed.set(file, null);
    }
  }
  return parsed.get(file) ?? null;
}

/** The cluster that a machine belongs to. A running cluster that lists it counts before its own, possibly stale, file. */
function siteOf(world: World, machine: Machine): string | undefined {
  if (machine.corosync) return clusterOn(machine.name, machine.corosync);
  const names = [machine.hostname, machine.hostname.replace(/\..*/, '')];
  const lists = ({ nodes }: CorosyncSettings) => nodes.some(({ name }) => name !== null && names.includes(name));
  const running = Object.values(world.machines).find(
    ({ corosync }) => corosync && !isOnLoopback(corosync.settings) && lists(corosync.settings),
  );
  if (running?.corosync) return clusterOf(running.corosync);
  const settings = storedSettings(machine);
  return settings && !isOnLoopback(settings) ? clusterOf({ settings }) : undefined;
}

const hasFile = (machine: Machine, folder: string, ending: string): boolean =>
  peekInode(machine, folder)?.kind === 'directory' &&
  listDirectory(machine, folder).some((name) => name.endsWith(ending));

/** What a machine is configured as, and which of its servers run. */
export function rolesOf(world: World, machine: Machine): Pick<MachineDetails, 'site' | 'rings' | 'roles' | 'serving'> {
  if (machine.kind === 'hypervisor') return {};
  const site = siteOf(world, machine);
  const running: Record<MachineRole, unknown> = {
    qnetd: machine.qnetd,
    arbitrator: !site && machine.booth?.length,
    target: machine.lio?.backstores.length,
    initiator: machine.iscsi?.sessions.length,
    keepalived: machine.keepalived,
    drbd: Object.keys(machine.drbd ?? {}).length,
  };
  const configured: Record<MachineRole, boolean> = {
    qnetd: exists(machine, '/etc/corosync/qnetd/nssdb'),
    arbitrator: !site && hasFile(machine, '/etc/booth', '.conf'),
    target: readFileIfThere(machine, '/etc/target/saveconfig.json')?.includes('"plugin"') ?? false,
    initiator: ['/var/lib/iscsi/nodes', '/etc/iscsi/nodes'].some((folder) => hasFile(machine, folder, '')),
    keepalived: exists(machine, '/etc/keepalived/keepalived.conf'),
    drbd: hasFile(machine, '/etc/drbd.d', '.res'),
  };
  const all = Object.keys(running) as MachineRole[];
  const roles = all.filter((role) => running[role] || configured[role]);
  const own = Object.values(machine.corosync?.localAddresses ?? {});
  const rings = machine.network.nics.flatMap(({ network, addresses }) =>
    network !== null && addresses.some(({ address }) => own.includes(address)) ? network : [],
  );
  return {
    ...(site && { site }),
    ...(rings.length > 0 && { rings }),
    ...(roles.length > 0 && { roles, serving: roles.filter((role) => running[role]) }),
  };
}
