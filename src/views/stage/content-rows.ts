/** What lies on a disk: partitions, volume groups and logical volumes, down to their file systems. */
import { lockspaceName } from '../../programs/storage/lvm/lockd';
import { devicePath } from '../../storage/devices';
import { lockspaceOf, ownLocks } from '../../storage/lockspaces';
import { Config, ConfigError } from '../../storage/lvm/config';
import { deviceOf, mappingOf } from '../../storage/lvm/mapper';
import { sizeOf } from '../../storage/lvm/metadata';
import { scan, UNLISTED } from '../../storage/lvm/scan';
import type { LogicalVolume, PvLabel, VolumeGroup } from '../../world/lvm';
import type { Machine } from '../../world/machine';
import type { Partition } from '../../world/medium';
import type { BlockDevice } from '../../world/storage';
import { type DiagramContext, sizeNote } from './context';
import { cellsOf, type DiagramRow, type Mark, marks } from './diagram';
import { filesystemRows, lockWait } from './filesystem-rows';
import { contentOf, devicesAbove, type Layer, withAliases } from './layer';

export function contentRows(context: DiagramContext, layer: Layer): DiagramRow[] {
  // What a target exports is drawn below its backstore.
  if (context.machines.flatMap(layer.devicesOn).some(({ holder }) => holder === 'target')) return [];
  if (!layer.extents) return rememberedRows(context, layer);

  const content = contentOf(layer);
  if (content?.kind === 'partitions')
    return content.partitions.filter(({ start }) => start > 0).flatMap((each) => partitionRows(context, layer, each));
  return content?.kind === 'pv' ? groupRows(context, layer, content) : filesystemRows(context, layer);
}

/** What lies on a disk that can't be read, as far as the machines' kernels still have devices for it. */
function rememberedRows(context: DiagramContext, layer: Layer): DiagramRow[] {
  const above = context.machines.flatMap((machine) => devicesAbove(machine, layer.devicesOn(machine)));
  const partitions = new Map(above.flatMap(({ partition }) => partition ?? []).map((each) => [each.number, each]));
  if (partitions.size > 0) return [...partitions.values()].flatMap((each) => partitionRows(context, layer, each));

  const volumesOn = (machine: Machine) => volumesAbove(machine, layer.devicesOn(machine));
  const names = new Set(context.machines.flatMap(volumesOn).flatMap(({ mapping }) => mapping ?? []));
  if (names.size === 0) return filesystemRows(context, layer);

  return [...names].flatMap((name): DiagramRow[] => {
    const volume: Layer = {
      ...layer,
      id: `${layer.id} ${name}`,
      depth: layer.depth + 2,
      devicesOn: (machine) => volumesOn(machine).filter(({ mapping }) => mapping === name),
    };
    const cells = cellsOf(context.machines, (machine) =>
      marks(volume.devicesOn(machine).length > 0 && { id: 'active', tone: 'plain', text: context.t.storage.active }),
    );
    return [
      { id: volume.id, kind: 'lv', depth: layer.depth + 1, label: 'LV', name, notes: [], cells },
      ...filesystemRows(context, volume),
    ];
  });
}

/** Only the topmost devices count, since mirrors and snapshots are built from hidden volumes. */
function volumesAbove(machine: Machine, devices: readonly BlockDevice[]): BlockDevice[] {
  return devicesAbove(machine, devices)
    .filter(({ type }) => type === 'lvm')
    .flatMap((device) => {
      const higher = volumesAbove(machine, [device]);
      return higher.length > 0 ? higher : device;
    });
}

function partitionRows(context: DiagramContext, disk: Layer, { number, start, size }: Partition): DiagramRow[] {
  const t = context.t.storage;
  const layer: Layer = {
    id: `${disk.id} ${number}`,
    depth: disk.depth + 1,
    extents: disk.extents,
    offset: disk.offset + start,
    devicesOn(machine) {
      const known = devicesAbove(machine, disk.devicesOn(machine));
      return withAliases(
        machine,
        known.filter(({ partition }) => partition?.start === start),
      );
    },
  };
  const cells = cellsOf(context.machines, (machine): Mark[] => {
    if (disk.devicesOn(machine).length === 0) return [];
    const device = layer.devicesOn(machine).findLast(({ partition }) => partition?.size === size);
    return device
      ? [{ id: 'device', tone: 'plain', code: devicePath(device) }]
      : marks(disk.extents && { id: 'device', tone: 'warn', text: t.stale, isDiagnostic: true });
  });
  const notes = [sizeNote(size)];
  return [
    { id: layer.id, kind: 'partition', depth: disk.depth, label: t.partition, name: `${number}`, notes, cells },
    ...contentRows(context, layer),
  ];
}

function groupRows(context: DiagramContext, layer: Layer, label: PvLabel): DiagramRow[] {
  const t = context.t.storage;
  const { vg } = label;
  const row = {
    id: `${layer.id} lvm`,
    depth: layer.depth,
    cells: cellsOf(context.machines, (machine) => {
      const access = layer.devicesOn(machine).length > 0 && accessOf(context, machine, label);
      return marks(access && { id: 'access', isDiagnostic: true, ...access });
    }),
  };
  if (!vg) return [{ ...row, kind: 'pv', label: 'PV', notes: [{ id: 'group', tone: 'absent', text: t.noGroup }] }];

  const ownership = vg.cluster ? t.shared : vg.systemId ? `${t.ownedBy} ${vg.systemId}` : t.unowned;
  const notes = marks(
    { id: 'owner', tone: 'plain', text: ownership },
    vg.exported && { id: 'exported', tone: 'warn', text: t.exported },
  );
  return [
    { ...row, kind: 'vg', label: 'VG', name: vg.name, notes },
    ...vg.lvs.flatMap((lv) => volumeRows(context, layer, label, vg, lv)),
  ];
}

/** What a machine's LVM makes of a physical volume. Undefined if it can't read it. */
function accessOf(context: DiagramContext, machine: Machine, { signature, vg }: PvLabel): Omit<Mark, 'id'> | undefined {
  const t = context.t.storage;
  try {
    const config = new Config(machine);
    const { devices } = scan({ world: context.world, machine }, config);
    const reasons = devices
      .filter(({ label }) => label?.signature.uuid === signature.uuid)
      .map(({ excluded }) => excluded);
    if (reasons.length === 0) return undefined;
    if (!reasons.includes(undefined))
      return { tone: 'warn', text: reasons.includes(UNLISTED) ? t.unlisted : t.excluded };

    if (vg?.cluster) {
      const space = lockspaceOf(machine, lockspaceName(vg.name));
      if (!space) return { tone: 'absent', text: t.lockStopped };
      const wait = lockWait(context, machine, space);
      if (!wait) return { tone: 'plain', text: t.lockStarted };
      // A file system's row of locks says what they wait for.
      return machine.dlm?.lockspaces.some(({ filesystem }) => filesystem) ? { ...wait, text: t.frozen } : wait;
    }
    if (vg && config.isForeign(vg.systemId))
      return { tone: 'absent', text: config.systemId ? t.foreign : t.noSystemId };
    const isOwner = config.systemId !== '' && vg?.systemId === config.systemId;
    return isOwner ? { tone: 'good', text: t.owner } : { tone: 'plain', text: t.visible };
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return { tone: 'bad', text: t.badConfig };
  }
}

function volumeRows(
  context: DiagramContext,
  pv: Layer,
  label: PvLabel,
  vg: VolumeGroup,
  lv: LogicalVolume,
): DiagramRow[] {
  const t = context.t.storage;
  // A volume that spans disks is drawn on the one where it begins.
  const first = lv.segments.find(({ isMetadata }) => !isMetadata);
  if (first?.pv !== label.signature.uuid) return [];

  const layer: Layer = {
    id: `${pv.id} ${mappingOf(vg.name, lv.name)}`,
    depth: pv.depth + 2,
    extents: lv.origin ? undefined : pv.extents,
    offset: pv.offset + label.dataStart + first.start * vg.extentSize,
    devicesOn(machine) {
      const device = pv.devicesOn(machine).length > 0 && deviceOf(machine, vg, lv);
      return device ? withAliases(machine, [device]) : [];
    },
  };
  const cells = cellsOf(context.machines, (machine): Mark[] => {
    if (layer.devicesOn(machine).length === 0) return [];
    const lock = ownLocks(machine, lockspaceName(vg.name)).find(({ resource }) => resource === lv.uuid);
    return [{ id: 'active', tone: 'good', text: lock ? t.locks[lock.mode] : t.active }];
  });
  const notes = marks(sizeNote(sizeOf(vg, lv)), cells.length === 0 && { id: 'idle', tone: 'absent', text: t.inactive });
  return [
    { id: layer.id, kind: 'lv', depth: pv.depth + 1, label: 'LV', name: lv.name, notes, cells },
    ...contentRows(context, layer),
  ];
}
