/**
 * The files under /proc and /sys that describe storage. Writing them at every change would slow down each boot, so they
 * are generated when a program is about to use them.
 */

import { setEntry } from '../kernel/records';
import { namesIn } from '../kernel/support';
import { profileOf } from '../machine/distribution/profile';
import { readFileIfThere } from '../machine/files';
import { isLoaded } from '../machine/modules';
import { blockDevices, devicesOn } from '../storage/devices';
import { queueDepthOf } from '../storage/queue-depth';
import type { Machine } from '../world/machine';
import type { BlockDevice } from '../world/storage';

/** A file's text, a directory's entries, or nothing. */
export type View = string | number | undefined | { readonly [name: string]: View };

const directory = <T>(items: readonly T[], entry: (item: T) => [string, View]): View =>
  Object.fromEntries(items.map(entry));

/** Attributes that only tune speed. They are created once, and keep what the user writes to them. */
export const TUNABLE = /\/(queue_depth|read_ahead_kb|max_sectors_kb|nr_requests|rotational)$/;

function deviceViews(machine: Machine, device: BlockDevice): [string, View][] {
  const { name, drive, mapping, links, below, optimalIo = 0 } = device;
  const named = (names: readonly string[]) => directory(names, (each) => [each, {}]);
  const above = devicesOn(machine, name);
  const isPartition = ({ type, mapping }: BlockDevice) => type === 'part' && mapping === undefined;
  const holders = (of: BlockDevice) =>
    named(devicesOn(machine, of.name).flatMap((each) => (isPartition(each) ? [] : each.name)));
  const views: Record<string, View> = {
    holders: holders(device),
    slaves: named(below),
    ro: Number(device.readOnly ?? false),
    removable: Number(device.type === 'rom'),
    'queue/rotational': 1,
    'queue/hw_sector_size': 512,
    'queue/physical_block_size': 512,
    'queue/optimal_io_size': optimalIo,
    'queue/read_ahead_kb': Math.max(128, optimalIo / 512),
    'queue/max_sectors_kb': 1280,
    'queue/nr_requests': 256,
    ...(mapping !== undefined && {
      'dm/suspended': 0,
      'dm/uuid': links.flatMap((link) => /dm-uuid-(.*)/.exec(link)?.[1] ?? [])[0] ?? '',
    }),
    ...(drive?.address && {
      'device/queue_depth': queueDepthOf(machine, name),
      'device/rev': drive.revision?.padEnd(4),
      'device/type': device.type === 'rom' ? 5 : 0,
      'device/wwid': drive.wwn && `naa.${drive.wwn}`,
    }),
  };
  for (const part of above.filter(isPartition))
    setEntry(views, part.name, {
      dev: `${part.major}:${part.minor}`,
      holders: holders(part),
      partition: part.partition?.number,
      ro: Number(part.readOnly ?? false),
      size: part.size / 512,
      start: part.partition && part.partition.start / 512,
    });
  return Object.entries(views).map(([path, view]) => [`/sys/block/${name}/${path}`, view]);
}

function scsiList(devices: readonly BlockDevice[]): string {
  const entries = devices.flatMap(({ drive, type }) => {
    if (!drive?.address) return [];
    const [host, ...rest] = drive.address.split(':');
    const [channel, id, lun] = rest.map((number) => number.padStart(2, '0'));
    return `Host: scsi${host} Channel: ${channel} Id: ${id} Lun: ${lun}
  Vendor: ${drive.vendor.padEnd(8)} Model: ${(drive.model ?? '').padEnd(16)} Rev: ${(drive.revision ?? '').padEnd(4)}
  Type:   ${(type === 'rom' ? 'CD-ROM' : 'Direct-Access').padEnd(33)}ANSI  SCSI revision: 0${drive.transport === 'iscsi' ? 6 : 5}`;
  });
  return ['Attached devices:', ...entries].join('\n');
}

function lockViews(machine: Machine): Record<string, View> {
  const lockspaces = machine.dlm?.lockspaces ?? [];
  const filesystems = lockspaces.flatMap(({ filesystem }) => filesystem ?? []);
  return {
    '/sys/kernel/dlm': isLoaded(machine, 'dlm') ? directory(lockspaces, ({ name }) => [name, {}]) : undefined,
    '/sys/fs/gfs2': isLoaded(machine, 'gfs2')
      ? directory(filesystems, ({ fsid }) => [
          fsid.replace(/\.\w+$/, ''),
          { fsname: fsid, lock_module: { jid: /\d+$/.exec(fsid)?.[0], proto_name: 'lock_dlm' } },
        ])
      : undefined,
  };
}

function networkViews(machine: Machine): Record<string, View> {
  const sessions = machine.iscsi?.sessions ?? [];
  return {
    '/sys/class/iscsi_connection':
      machine.iscsi &&
      directory(sessions, ({ sid, portal: { address, port } }) => [
        `connection${sid}:0`,
        { address, port, persistent_address: address, persistent_port: port },
      ]),
    '/sys/module/drbd': isLoaded(machine, 'drbd') ? { version: profileOf(machine).drbd.version } : undefined,
    ...(machine.nfsd && {
      '/proc/fs/nfsd/portlist': machine.network.sockets
        .flatMap(({ rpc, protocol, port }) => (rpc?.[0]?.program === 'nfs' ? `${protocol} ${port}` : []))
        .join('\n'),
      '/proc/fs/nfsd/max_block_size': 262144,
      '/proc/fs/nfsd/exports': [
        '# Version 1.1\n# Path Client(Flags) # IPs',
        ...(readFileIfThere(machine, '/var/lib/nfs/etab') ?? '')
          .split('\n')
          .filter((line) => machine.nfsd?.cachedExports?.includes(line.replace(/\t.*/, ''))),
      ].join('\n'),
    }),
  };
}

/** Every generated file or directory of a machine, by its path. */
export function storageViews(machine: Machine): [path: string, view: View][] {
  const devices = blockDevices(machine);
  return [
    ...devices.flatMap((device) => (device.type === 'part' ? [] : deviceViews(machine, device))),
    ...Object.entries({
      '/proc/scsi/scsi': profileOf(machine).kernel.hasScsiList ? scsiList(devices) : undefined,
      ...lockViews(machine),
      ...networkViews(machine),
    }),
  ];
}

/** Real files that are not generated. `*` stands for one name, and each entry includes what lies below it. */
export const UNSIMULATED_FILES =
  namesIn(`/proc/devices /proc/diskstats /proc/locks /proc/self/mountinfo /proc/self/mountstats /proc/net/rpc
  /proc/fs/nfs /proc/fs/nfsfs /proc/fs/lockd /proc/fs/xfs /proc/fs/ext4 /proc/fs/nfsd/clients /proc/fs/nfsd/pool_*
  /proc/fs/nfsd/unlock_* /proc/fs/nfsd/v4_end_grace /proc/sys/fs/nfs /proc/sys/sunrpc /sys/block/*/stat /sys/block/*/inflight
  /sys/block/*/uevent /sys/block/*/queue/* /sys/block/*/device/* /sys/class/block/*[0-9] /sys/class/iscsi_*/*/*
  /sys/class/scsi_host/*/* /sys/class/scsi_generic /sys/dev/block /sys/fs/ext4 /sys/fs/xfs /sys/fs/gfs2/*/*
  /sys/kernel/config /sys/kernel/dlm/*/* /sys/kernel/debug /sys/module/?*/parameters`);

/** Files that show a value here, and through which the real kernel can also be told to change it. */
export const INERT_ON_WRITE =
  /^\/proc\/(scsi\/scsi|fs\/nfsd\/)|^\/sys\/block\/\w+\/device\/timeout|^\/sys\/class\/net\//;
