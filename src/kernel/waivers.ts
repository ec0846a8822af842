/** Worlds store these texts, so they never change. `simulation/migration/earlier-behaviours.ts` decides which worlds get them. */
import type { World } from '../world/world';

/** sbd's refusal has no fixed message, so its waiver has a name. */
export const SBD_SYNC_TIMEOUT = 'sbd: sync_timeout';

/** Whether a daemon overlooks this error, because the release that made the world ran with it. */
export const isWaived = (world: World, error: string): boolean => world.migration?.waivers.includes(error) ?? false;

export function withWaiver(world: World, error: string): World {
  if (isWaived(world, error)) return world;
  return { ...world, migration: { ...world.migration, waivers: [...(world.migration?.waivers ?? []), error] } };
}

/** PostgreSQL once stored every password as an MD5 hash, and accepted it under any rule. */
export const MD5_UNDER_SCRAM = 'postgresql: MD5 password under a SCRAM rule';

/** virsh once connected every user to qemu:///system, and a stored cluster's fencing may rely on that. */
export const SYSTEM_URI_FOR_USERS = 'libvirt: qemu:///system for every user';

/** The web, database and mail servers once accepted a directive by its prefix, or skipped a malformed one. */
export const LOOSE_DIRECTIVES = 'servers: loosely checked directives';

/** Every fence agent once switched all the plugs that it was given, and a stored cluster's fencing may rely on that. */
export const EVERY_PLUG = 'fence agents: every plug is switched';

/**
 * An fsync once saved a whole file system, and a repair brought back what a second writer had overwritten. A lab's set-up and
 * a student's stored work may rely on that.
 */
export const MILD_DATA_LOSS = 'storage: mild data loss';

/** The probe of ocf:linbit:drbd once passed outside a clone, and the labs' guides made the clone in a second step. */
export const LENIENT_DRBD_PROBE = 'drbd: probe outside a clone';

/** multipathd once left the disk of an active volume alone, and `lvmdevices` added a second name of a PV without asking. */
export const MILD_MULTIPATH = 'multipath: no map over an active volume';

/**
 * The nginx agent once ran beside Apache, ethmonitor ran without arping, and a frozen Apache delayed no action. The stops of
 * nfsserver, Route, symlink, MailTo, ethmonitor and IPsrcaddr succeeded where the real ones fail. Filesystem mounted over
 * other mounts, drbd demoted what was down, and attribute overlooked a changed value. Other agents of storage had other codes.
 * nginx left no worker behind and needed no log directory, IPsrcaddr's monitor only looked for its route, and each ping
 * resource had its own pid file. apache needed no HTTP client, pgsql's start trusted a running server, and SysInfo gave memory
 * in GiB. apache, IPaddr2, nginx and ping had other codes for wrong settings.
 */
export const LENIENT_AGENTS = 'resource agents: lenient in bad states';

/** Apache once took the first virtual host that fitted, even if a later one had the very address. */
export const FIRST_VIRTUAL_HOST = 'httpd: first virtual host that fits';

/** corosync-qdevice once stayed down after corosync had died, and so did corosync. */
export const QDEVICE_STAYS_DOWN = 'corosync-qdevice: not restarted';

/** drbdadm once merged doubled sections and took either version's options, and the hints and cures wrote both. */
export const LOOSE_DRBD_FILES = 'drbdadm: loosely checked files';

/** Debian's IPaddr once worked without `nic` on any interface, and apache fetched any status URL without wget. */
export const LENIENT_ADDRESSES = 'resource agents: any address';
