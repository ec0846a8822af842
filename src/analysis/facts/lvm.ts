import { readFileIfThere } from '../../machine/files';
import { mayStorageDiffer } from '../../storage/changes';
import { devicePath, disksBelow } from '../../storage/devices';
import { contentAt, readContent } from '../../storage/io';
import { Config, ConfigError, LOCAL_CONF, LVM_CONF } from '../../storage/lvm/config';
import { devicesFilePath } from '../../storage/lvm/devices-file';
import { deviceOf, extentsPlace } from '../../storage/lvm/mapper';
import { freeExtents, type Group, type Host, sizeOf } from '../../storage/lvm/metadata';
import { type Scanned, scan } from '../../storage/lvm/scan';
import type { Machine } from '../../world/machine';
import type { BlockDevice } from '../../world/storage';
import type { World } from '../../world/world';

/** LVM as one machine sees it. */
interface LvmFacts {
  /** Empty if the machine has none. */
  readonly systemId: string;
  /** Volume groups by name, including foreign ones. Empty if lvm.conf can't be parsed. */
  readonly vgs: Readonly<Record<string, GroupFacts>>;
  /** Paths of the iSCSI disks and their partitions that hold no data, sorted. */
  readonly unused: readonly string[];
}

interface GroupFacts {
  readonly systemId: string;
  readonly shared: boolean;
  /** Free extents. */
  readonly free: number;
  /** Device paths. */
  readonly pvs: readonly string[];
  /** The LUN numbers of the iSCSI disks that it is on. */
  readonly luns: readonly number[];
  readonly lvs: Readonly<Record<string, VolumeFacts>>;
}

interface VolumeFacts {
  /** Active on this machine. */
  readonly active: boolean;
  /** The kernel's names of the devices on which it is active, such as `sdb` or `dm-0`. */
  readonly below: readonly string[];
  /** The file system type; empty if there is none. */
  readonly filesystem: string;
  /** Its size in MiB. */
  readonly mib: number;
  /** The size of its file system in MiB; 0 if there is none. */
  readonly filesystemMib: number;
  /** For GFS2: `lockproto`, `locktable`, `journals`. */
  readonly superblock: Readonly<Record<string, string | number>>;
}

function lunsBelow(machine: Machine, device: BlockDevice): number[] {
  const names = disksBelow(machine, device).map(({ name }) => name);
  const disks = machine.iscsi?.sessions.flatMap((session) => session.disks) ?? [];

  return disks.filter((disk) => names.includes(disk.device)).map(({ lun }) => lun);
}

function isUnused(host: Host, { device, label }: Scanned): boolean {
  if (device.type === 'lvm' || lunsBelow(host.machine, device).length === 0) return false;
  return label ? !label.vg : !contentAt({ ...host, device });
}

function groupFacts(host: Host, group: Group): GroupFacts {
  const { vg, devices } = group;
  const lvs = vg.lvs.map((lv): [string, VolumeFacts] => {
    const found = readContent(extentsPlace(host, group, lv), 'filesystem');
    return [
      lv.name,
      {
        active: !!deviceOf(host.machine, vg, lv),
        below: [...(deviceOf(host.machine, vg, lv)?.below ?? [])],
        filesystem: found?.signature.type ?? '',
        mib: sizeOf(vg, lv) / 2 ** 20,
        filesystemMib: (found?.size ?? 0) / 2 ** 20,
        superblock: found?.superblock ?? {},
      },
    ];
  });
  return {
    systemId: vg.systemId,
    shared: vg.cluster !== '',
    free: freeExtents(vg),
    pvs: [...devices.values()].map(devicePath),
    luns: [...devices.values()].flatMap((device) => lunsBelow(host.machine, device)),
    lvs: Object.fromEntries(lvs),
  };
}

/** Whether a machine has no system ID to take a volume group over with, though the resource's access mode needs one. */
export const lacksSystemId = (config: { readonly systemId: string } | undefined, accessMode?: string): boolean =>
  accessMode === 'system_id' && config?.systemId === '';

/** Each machine's facts, with the texts of the configuration files that they were read with. */
type Known = Map<string, { readonly files: readonly (string | undefined)[]; readonly facts: LvmFacts }>;

/** Worlds that are alike in storage share an entry. */
const cache = new WeakMap<World, Known>();

/** The world that was last asked about. An exam asks about each world in turn, and few of them differ in storage. */
let latest: World | undefined;

/** Cached, because a scan reads every disk and one condition often asks several times. */
export function lvmFacts(host: Host): LvmFacts {
  const { world, machine } = host;
  const known: Known =
    cache.get(world) ?? (latest && !mayStorageDiffer(latest, world) ? cache.get(latest) : null) ?? new Map();
  cache.set(world, known);
  latest = world;
  try {
    const config = new Config(machine);
    const path = devicesFilePath(config);
    const files = [LVM_CONF, LOCAL_CONF, path].map((each) => each && readFileIfThere(machine, each));
    let found = known.get(machine.name);
    if (found?.facts.systemId !== config.systemId || files.some((text, at) => text !== found?.files[at])) {
      const { groups, devices } = scan(host, config);
      const vgs = Object.fromEntries(groups.map((group) => [group.vg.name, groupFacts(host, group)]));
      const unused = devices.filter((each) => isUnused(host, each)).map(({ path }) => path);
      found = { files, facts: { systemId: config.systemId, vgs, unused } };
      known.set(machine.name, found);
    }
    return found.facts;
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return { systemId: '', vgs: {}, unused: [] };
  }
}
