import { COROSYNC_CONF } from '../../corosync/config';
import { isBefore } from '../../kernel/release';
import { peekInode, readFileIfThere } from '../../machine/files';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { addAddressLabels } from './address-labels';
import { migrateFencingOffers } from './fencing-offers';
import { migrateFencingRequests } from './fencing-requests';
import { migrateLinkPorts } from './link-ports';
import { addPostgresqlPrograms } from './postgresql-programs';
import { migrateReplication } from './postgresql-replication';
import { changeDirectory, type DirectoryChange, machineStates, mapEntries, mapSystems, withFields } from './systems';

/**
 * Lets what ran in the release that saved a world start again, although daemons check more now. Files are repaired where no
 * content changes, and other errors are waived. No step is repeated, so whatever the student breaks afterwards stays broken.
 */
export function migrateWorld(saved: World, release: string): World {
  let world = saved;
  // Later releases may have saved a first-release world again, so it is recognised by its content.
  if (!world.buildDefaults && !('migration' in world) && machineStates(world).some(logsToDebianFolder))
    world = mapSystems(world, addLogFolder);
  if (isBefore(release, '0.8.0')) world = mapSystems(world, protectKeyfiles);
  if (isBefore(release, '0.12.1')) world = mapSystems(world, addPostgresqlPrograms);
  if (isBefore(release, '1.4.0')) world = addAddressLabels(world);
  const { lab } = world;
  if (lab?.handedIn)
    world = withFields(world, { lab: withFields(lab, { handedIn: migrateWorld(lab.handedIn, release) }) });
  return migrateLinkPorts(migrateReplication(migrateFencingOffers(migrateFencingRequests(world))));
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
