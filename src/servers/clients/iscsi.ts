/**
 * An initiator outside the cluster that writes sectors to each LUN and reads them back. It uses the name and secrets of
 * an initiator that the target admitted before the fault, and logs in for each command, as iscsid does after a failover.
 */
import { entryOf } from '../../kernel/records';
import { errorText } from '../../machine/files';
import type { ClientSession, ServiceClient, Target, Untried, WorldCopy, WriteResult } from '../../network/clients';
import { connect } from '../../network/reach';
import type { Access } from '../../storage/io';
import type { Range } from '../../storage/medium';
import { bytesAt } from '../../storage/raw';
import type { Path, Portal, PortalGroup } from '../../world/lio';
import type { World } from '../../world/world';
import { capacity, readStore, type Store, storeFailure, writeStore } from '../lio/backstores';
import { admit, logicalUnit, reportLuns, type Secrets } from '../lio/login';
import { conflicts } from '../lio/reservations';
import { isOn } from '../lio/settings';
import { closeSessions, ISCSI_PORT, isWildcard } from '../lio/sockets';
import { groupAt, lioOf } from '../lio/state';

/** The client's name at a target that admits everyone. */
const INITIATOR = 'iqn.2024-01.com.example:stress-test';
/** No real initiator has this session id, so a login under a borrowed name doesn't end the owner's session. */
const ISID = '00023dffffff';
const SOURCE_PORT = 61000;
const SECTOR = 512;
const PREFIX = 'stress:';

/** A LUN as one initiator sees it. */
interface Disk {
  readonly client: string;
  readonly portal: Portal;
  readonly path: Path;
  readonly secrets: Secrets;
  readonly lun: number;
}

type Failure = Exclude<WriteResult, { outcome: 'confirmed' }>;

export const iscsiClient: ServiceClient = {
  speaksTo: ({ port }) => port === ISCSI_PORT,
  open(copy, target) {
    const sessions = disksOf(copy.world, target).map((disk) => diskSession(copy, disk));
    return sessions.length > 0 ? sessions : [noDisk(target)];
  },
};

const noDisk = ({ server }: Target): Untried => ({
  untried: {
    ko: `${server.name}의 iSCSI 타깃에는 클러스터 밖에서 가상 IP로 사용할 수 있는 LUN이 없어 쓰기를 시험하지 못했습니다.`,
    en: `The iSCSI target on ${server.name} offers no LUN at a virtual IP to a machine outside the cluster, so no write was tried.`,
  },
});

function disksOf(world: World, { server, socket, address, clients, foreignTargets }: Target): Disk[] {
  if (address === undefined) return [];
  const portal = { address, port: socket.port };
  const client = clients.find((name) => serverAt(world, name, portal));
  if (client === undefined) return [];

  const isOffered = ({ enabled, portals }: PortalGroup) =>
    enabled && portals.some((each) => isWildcard(each) || each.address === address);
  const targets = lioOf(server).targets.filter(({ wwn }) => !foreignTargets.includes(wwn));
  return targets.flatMap(({ wwn, groups }) =>
    groups.filter(isOffered).flatMap((group) => lunsOf(wwn, group).map((lun) => ({ client, portal, ...lun }))),
  );
}

/** Each LUN of a portal group, with one initiator that is shown it: one that may write, if there is any. */
function lunsOf(target: string, group: PortalGroup): Omit<Disk, 'client' | 'portal'>[] {
  const guests = isOn(group, 'generate_node_acls') ? [{ ...group, wwn: INITIATOR }] : [];
  const mappings = [...group.acls, ...guests].flatMap(({ wwn: initiator, attributes, auth }) => {
    const path = { initiator, isid: ISID, target, tag: group.tag };
    const secrets = (attributes.authentication ?? group.attributes.authentication) === '1' ? auth : undefined;
    return reportLuns(group, initiator).map((mapped) => ({ mapped, path, secrets }));
  });

  return group.luns.flatMap(({ index }) => {
    const shown = mappings.filter(({ mapped }) => mapped.lun === index);
    const chosen = shown.find(({ mapped }) => !mapped.readOnly) ?? shown[0];
    return chosen ? { path: chosen.path, secrets: chosen.secrets, lun: chosen.mapped.index } : [];
  });
}

function diskSession(copy: WorldCopy, disk: Disk): ClientSession {
  return {
    directory: `${disk.path.target} LUN ${disk.lun}`,
    write: (key) =>
      copy.transact((world) => {
        const store = logIn(world, disk, 'write');
        if ('outcome' in store) return store;

        const start = freeSector(store);
        if (start >= testArea(store).end) return { outcome: 'refused', error: errorText.ENOSPC };
        writeStore(store, { start, end: start + SECTOR }, bytesAt(start, PREFIX + key));
        return { outcome: 'confirmed' };
      }),
    read: () =>
      copy.transact((world) => {
        const store = logIn(world, disk, 'read');
        return 'outcome' in store ? null : keysIn(store);
      }),
    error: () => (isLunMissing(copy.world, disk) ? errorText.EIO : undefined),
  };
}

function serverAt(world: World, client: string, { address, port }: Portal) {
  const way = connect(world, client, address, port, 'tcp');
  if (way.kind !== 'connected') return undefined;
  const machine = entryOf(world.machines, way.machine);
  return machine?.lio ? { machine, source: way.source } : undefined;
}

/** The storage at which a command arrives, or why it doesn't. */
function logIn(world: World, { client, portal, path, secrets, lun }: Disk, access: Access): Store | Failure {
  const server = serverAt(world, client, portal);
  if (!server) return { outcome: 'unknown' };

  const { machine, source } = server;
  const from = { address: source, port: SOURCE_PORT };
  const wire = { id: world.sequence++, client, server: machine.name, from, to: portal };
  const session = { initiator: path.initiator, isid: ISID, alias: client, wire };
  const group = admit(world, machine, path.target, session, secrets);
  if (typeof group === 'string') return { outcome: 'refused', error: `iSCSI login failed (${group})` };
  closeSessions(machine, group, ({ isid }) => isid === ISID);

  const unit = logicalUnit(lioOf(machine), { ...path, tag: group.tag }, lun);
  if (!unit) return { outcome: 'refused', error: errorText.EIO };
  if (access === 'write' && unit.readOnly) return { outcome: 'refused', error: 'Write protected' };
  if (conflicts(unit.backstore.reservations, path, access))
    return { outcome: 'refused', error: 'Reservation conflict' };

  const store = { world, machine, backstore: unit.backstore };
  const failure = storeFailure(store, access);
  if (failure === 'blocked') return { outcome: 'unknown' };
  return failure ? { outcome: 'refused', error: errorText.EIO } : store;
}

/** An initiator waits for a target that is away, but a target that answers without the LUN fails its I/O at once. */
function isLunMissing(world: World, { client, portal, path, lun }: Disk): boolean {
  const lio = serverAt(world, client, portal)?.machine.lio;
  const group = lio && groupAt(lio, path);
  if (!lio || !group?.enabled) return false;

  const isAdmitted = isOn(group, 'generate_node_acls') || group.acls.some(({ wwn }) => wwn === path.initiator);
  return isAdmitted && !logicalUnit(lio, path, lun);
}

/** The client writes to the second half of a disk, away from the labels and superblocks at its start. */
function testArea({ machine, backstore }: Store): Range {
  const end = capacity(machine, backstore);
  return { start: Math.floor(end / 2 / SECTOR) * SECTOR, end };
}

function freeSector(store: Store): number {
  let { start } = testArea(store);
  while (readStore(store, { start, end: start + SECTOR }).length > 0) start += SECTOR;
  return start;
}

const keysIn = (store: Store): string[] =>
  readStore(store, testArea(store)).flatMap(({ content }) =>
    content.kind === 'bytes' && content.text.startsWith(PREFIX) ? content.text.slice(PREFIX.length) : [],
  );
