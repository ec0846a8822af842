import { devicePath } from '../../storage/devices';
import { readContent } from '../../storage/io';
import { Config, ConfigError } from '../../storage/lvm/config';
import { deviceOf, extentsPlace } from '../../storage/lvm/mapper';
import { freeExtents, type Group, type Host } from '../../storage/lvm/metadata';
import { scan } from '../../storage/lvm/scan';
import type { World } from '../../world/world';

/** LVM as one machine sees it. */
interface LvmFacts {
  /** Empty if the machine has none. */
  readonly systemId: string;
  /** Volume groups by name, including foreign ones. Empty if lvm.conf can't be parsed. */
  readonly vgs: Readonly<Record<string, GroupFacts>>;
}

interface GroupFacts {
  readonly systemId: string;
  readonly shared: boolean;
  /** Free extents. */
  readonly free: number;
  /** Device paths. */
  readonly pvs: readonly string[];
  readonly lvs: Readonly<Record<string, VolumeFacts>>;
}

interface VolumeFacts {
  /** Active on this machine. */
  readonly active: boolean;
  /** The file system type; empty if there is none. */
  readonly filesystem: string;
  /** For GFS2: `lockproto`, `locktable`, `journals`. */
  readonly superblock: Readonly<Record<string, string | number>>;
}

function groupFacts(host: Host, group: Group): GroupFacts {
  const { vg, devices } = group;
  const lvs = vg.lvs.map((lv): [string, VolumeFacts] => {
    const found = readContent(extentsPlace(host, group, lv), 'filesystem');
    return [
      lv.name,
      {
        active: !!deviceOf(host.machine, vg, lv),
        filesystem: found?.signature.type ?? '',
        superblock: found?.superblock ?? {},
      },
    ];
  });
  return {
    systemId: vg.systemId,
    shared: vg.cluster !== '',
    free: freeExtents(vg),
    pvs: [...devices.values()].map(devicePath),
    lvs: Object.fromEntries(lvs),
  };
}

const cache = new WeakMap<World, Map<string, LvmFacts>>();

/** Cached per world, because a scan reads every disk and one condition often asks several times. */
export function lvmFacts(host: Host): LvmFacts {
  const known = cache.get(host.world) ?? new Map<string, LvmFacts>();
  const facts = known.get(host.machine.name) ?? readFacts(host);
  cache.set(host.world, known.set(host.machine.name, facts));
  return facts;
}

function readFacts(host: Host): LvmFacts {
  try {
    const config = new Config(host.machine);
    const groups = scan(host, config).groups.map((group) => [group.vg.name, groupFacts(host, group)]);
    return { systemId: config.systemId, vgs: Object.fromEntries(groups) };
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return { systemId: '', vgs: {} };
  }
}
