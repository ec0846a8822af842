import { holdsAddress } from '../../../network/interfaces';
import { type NodeRecord, nodeRecords } from '../../../programs/storage/iscsi/database';
import { setting } from '../../../servers/iscsid/settings';
import type { PortalGroup } from '../../../world/lio';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import { portalGroupsOf } from '../../facts/san';
import { ofType, valuesOf } from '../cib/configuration';
import type { Site } from './site';

/** The iSCSI storage that some machines use. It can be reviewed before there is a cluster. */
export interface San {
  readonly world: World;
  readonly logins: readonly Login[];
  /** The targets whose configuration is a cluster resource, and so needs no saving. */
  readonly managedTargets: readonly string[];
  /** The targets that a cluster resource logs in to. */
  readonly managedLogins: readonly string[];
  /** The virtual IPs, whose networks serve clients. */
  readonly virtualIps: readonly string[];
}

/** A target that an initiator has a session with, or logs in to at boot. */
export interface Login {
  readonly initiator: Machine;
  readonly target: string;
  readonly records: readonly NodeRecord[];
  readonly server: Machine;
  /** The target's portal groups, if the server has it now. */
  readonly groups: readonly PortalGroup[];
}

export function sanOf(world: World, sites: readonly Site[]): San {
  const running = Object.values(world.machines).filter(({ power }) => power === 'running');
  const values = (name: string, ...types: string[]) =>
    sites.flatMap(({ configuration }) => valuesOf(configuration, ofType(configuration, ...types), name));
  const initiators = sites.length > 0 ? sites.flatMap(({ members }) => members) : running;
  // A node whose virtual IP has taken the target's address must not be taken for the target.
  const owners = sites.flatMap(({ clashes }) => clashes.map(({ owner }) => owner));
  const servers = running.toSorted((a, b) => Number(owners.includes(b.name)) - Number(owners.includes(a.name)));
  return {
    world,
    logins: initiators.flatMap((initiator) => loginsOf(world, servers, initiator)),
    managedTargets: values('iqn', 'iSCSITarget'),
    managedLogins: values('target', 'iscsi'),
    virtualIps: values('ip', 'IPaddr2', 'IPaddr'),
  };
}

function loginsOf(world: World, running: readonly Machine[], initiator: Machine): Login[] {
  const records = nodeRecords(initiator);
  const used = [...(initiator.iscsi?.sessions ?? []), ...records.filter(isAutomatic)];
  return [...new Set(used.map(({ target }) => target))].flatMap((target) => {
    const portals = used.filter((each) => each.target === target).map(({ portal }) => portal.address);
    const server = running.find((machine) => portals.some((address) => holdsAddress(world, machine, address)));
    if (!server) return [];
    const groups = portalGroupsOf(server, target);
    return { initiator, target, server, groups, records: records.filter((each) => each.target === target) };
  });
}

export const isAutomatic = (record: NodeRecord): boolean =>
  ['automatic', 'onboot'].includes(setting(record, 'startup'));

export const sessionsOf = ({ initiator, target }: Login) =>
  initiator.iscsi?.sessions.filter((session) => session.target === target) ?? [];
