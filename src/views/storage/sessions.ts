/** The iSCSI targets with their ACLs, and the initiators' sessions and node records. */
import { nodeRecords } from '../../programs/storage/iscsi/database';
import { configuredName } from '../../servers/iscsid/settings';
import { sessionsOf } from '../../servers/iscsid/state';
import { isOn } from '../../servers/lio/settings';
import { lioOf } from '../../servers/lio/state';
import type { Session } from '../../world/iscsi';
import type { Machine } from '../../world/machine';
import type { BlockDevice } from '../../world/storage';
import type { SessionView, TargetView } from './storage-view';

const STATES = { NEW: 'known', LOGGED_IN: 'up', FAILED: 'waiting', FREE: 'failed' } as const;

/** The name that the next login presents. iscsid reads its file only when it starts. */
export const presentedName = (machine: Machine): string =>
  (machine.iscsi?.daemon?.name ?? configuredName(machine)).toLowerCase();

export const holderOf = (machines: readonly Machine[], address: string): Machine | undefined =>
  machines.find(
    ({ power, network }) =>
      power === 'running' && network.nics.some(({ addresses }) => addresses.some((each) => each.address === address)),
  );

/** A node record can have a name of its own. */
function initiatorNames(machine: Machine): string[] {
  const recorded = nodeRecords(machine).flatMap(({ settings }) => settings['iface.initiatorname']?.toLowerCase() ?? []);
  return [presentedName(machine), ...recorded];
}

export function targetsOf(machines: readonly Machine[]): TargetView[] {
  const initiators = machines.map((machine) => ({ machine: machine.name, names: initiatorNames(machine) }));
  const presenting = (wwn: string) => initiators.flatMap(({ machine, names }) => (names.includes(wwn) ? machine : []));

  const renamed = machines.filter((machine) => presentedName(machine) !== configuredName(machine).toLowerCase());
  const renamedTo = (wwn: string) =>
    renamed.flatMap((machine) => (configuredName(machine).toLowerCase() === wwn ? machine.name : []));

  return machines.flatMap((server) =>
    lioOf(server)
      .targets.toReversed()
      .map(({ wwn, groups }) => {
        const names = new Set(groups.flatMap(({ acls }) => acls.map((acl) => acl.wwn)).reverse());
        return {
          name: wwn,
          server: server.name,
          lunCount: groups.flatMap(({ luns }) => luns).length,
          isOpen: groups.some((group) => isOn(group, 'generate_node_acls')),
          acls: [...names].map((name) => ({ name, machines: presenting(name), awaitingRestart: renamedTo(name) })),
        };
      }),
  );
}

const idOf = ({ name }: Machine, { target, portal, iface }: Pick<Session, 'target' | 'portal' | 'iface'>) =>
  `${name} session ${target} ${portal.address} ${portal.port} ${iface}`;

const imagesId = ({ name }: Machine) => `${name} images`;

/** The session that a shared disk's device comes through. */
export function sessionIdOf(machine: Machine, { backing }: BlockDevice): string | undefined {
  if (backing.driver !== 'iscsi') return imagesId(machine);

  const session = sessionsOf(machine).find(({ sid }) => sid === backing.sid);
  return session && idOf(machine, session);
}

export function sessionsOn(machines: readonly Machine[], machine: Machine): SessionView[] {
  const views = new Map<string, SessionView>();
  const add = (path: Pick<Session, 'target' | 'portal' | 'iface' | 'wire'>, state: SessionView['state']) => {
    const { target, portal, wire } = path;
    const server =
      holderOf(machines, portal.address) ??
      machines.find((each) => lioOf(each).targets.some(({ wwn }) => wwn === target));
    const id = idOf(machine, path);
    const iscsi = { target, portal: portal.address };
    views.set(id, { id, machine: machine.name, server: wire?.server ?? server?.name ?? '', iscsi, state });
  };

  for (const record of nodeRecords(machine)) add(record, 'known');
  for (const session of sessionsOf(machine)) add(session, session.silent ? 'waiting' : STATES[session.state]);

  const host = machines.find(({ kind }) => kind === 'hypervisor');
  if (host && Object.values(machine.disks ?? {}).some(({ shared }) => shared)) {
    const id = imagesId(machine);
    views.set(id, { id, machine: machine.name, server: host.name, state: machine.devices ? 'up' : 'known' });
  }

  return [...views.values()];
}
