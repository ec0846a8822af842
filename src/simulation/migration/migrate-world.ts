import { COROSYNC_CONF } from '../../corosync/config';
import { isBefore } from '../../kernel/release';
import { peekInode, readFileIfThere } from '../../machine/files';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { addAddressLabels } from './address-labels';
import { convertAgentFiles } from './agent-files';
import { updateAgentScripts } from './agent-scripts';
import { addAllocationGroups } from './allocation-groups';
import { addBootIds } from './boot-ids';
import { correctDrbdFiles } from './drbd-files';
import { migrateFencingOffers } from './fencing-offers';
import { migrateFencingRequests } from './fencing-requests';
import { migrateLinkPorts } from './link-ports';
import { splitOutletDevices } from './outlet-devices';
import { convertPasswords } from './postgresql-passwords';
import { addPostgresqlPrograms } from './postgresql-programs';
import { migrateReplication } from './postgresql-replication';
import { completeDaemons } from './running-daemons';
import { changeDirectory, type DirectoryChange, machineStates, mapEntries, mapSystems, withFields } from './systems';

/** What releases before 2.0.0 noted in a world that they ran with earlier behaviour, instead of correcting it. */
interface Waived {
  readonly migration?: { readonly waivers: readonly string[]; readonly droppedIn?: string };
}

/** They recognise an old form by its content, whichever release saved the world. */
const CONVERSIONS = [
  migrateFencingRequests,
  migrateFencingOffers,
  migrateReplication,
  migrateLinkPorts,
  completeDaemons,
  addBootIds,
];

/**
 * Turns a world that `release` saved into one of today. It corrects what Quorate itself wrote and now refuses, and leaves
 * the user's own mistakes. No correction is repeated, so whatever the user breaks afterwards stays broken.
 */
export function migrateWorld(saved: World & Waived, release: string): World {
  const { migration, ...unmarked } = saved;
  // A later release may have saved it again. If the user dropped its waivers, it may have had any.
  const isFromBefore = (first: string, waiver: string) =>
    isBefore(release, first) || migration?.waivers.includes(waiver) || migration?.droppedIn !== undefined;

  let world: World = migration ? unmarked : saved;
  if (!world.buildDefaults && !migration && machineStates(world).some(logsToDebianFolder))
    world = mapSystems(world, addLogFolder);
  if (isBefore(release, '0.8.0')) world = mapSystems(world, protectKeyfiles);
  if (isBefore(release, '0.12.1')) world = mapSystems(world, addPostgresqlPrograms);
  if (isFromBefore('0.12.1', 'postgresql: MD5 password under a SCRAM rule')) world = convertPasswords(world);
  if (isFromBefore('1.3.0', 'fence agents: every plug is switched')) world = splitOutletDevices(world);
  if (isFromBefore('1.4.0', 'drbdadm: loosely checked files')) world = correctDrbdFiles(world);
  if (isBefore(release, '1.4.0')) world = addAddressLabels(world);
  if (isBefore(release, '2.0.0')) world = convertAgentFiles(world);
  if (isBefore(release, '2.0.0') && !isBefore(release, '1.3.0')) world = addAllocationGroups(world);

  const { lab } = world;
  // A lab's start says whether it enforces labels, and its input is replayed on that start.
  if (!lab && isBefore(release, '2.0.0')) world = withFields(world, { enforcesLabels: true });
  for (const field of ['handedIn', 'begun'] as const) {
    const kept = world.lab?.[field];
    if (world.lab && kept)
      world = withFields(world, { lab: withFields(world.lab, { [field]: migrateWorld(kept, release) }) });
  }

  const marked = withFields(mapSystems(world, updateAgentScripts), { buildDefaults: true });
  return CONVERSIONS.reduce((each, convert) => convert(each), marked);
}

/** The first release's pcs wrote Debian's path on CentOS too, whose package has /var/log/cluster. */
const logsToDebianFolder = (machine: Machine): boolean =>
  peekInode(machine, '/var/log/cluster') !== undefined &&
  /^\s*logfile: \/var\/log\/corosync\/corosync\.log$/m.test(readFileIfThere(machine, COROSYNC_CONF) ?? '');

/** Also outside the cluster, because a node that joins later gets the same corosync.conf. */
const addLogFolder: DirectoryChange = (root) =>
  changeDirectory(root, ['var', 'log'], (logs) => {
    if (logs.entries.corosync) return logs;
    const corosync = { kind: 'directory', mode: 0o755, uid: 0, gid: 0, mtime: logs.mtime, entries: {} } as const;
    return { ...logs, entries: { ...logs.entries, corosync } };
  });

/** NetworkManager used to load a keyfile whatever its owner and mode. */
const protectKeyfiles: DirectoryChange = (root) =>
  changeDirectory(root, ['etc', 'NetworkManager', 'system-connections'], (profiles) =>
    mapEntries(profiles, (file, name) =>
      file.kind === 'file' && name.endsWith('.nmconnection')
        ? withFields(file, { uid: 0, mode: file.mode & ~0o077 })
        : file,
    ),
  );
