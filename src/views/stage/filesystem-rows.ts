/** A file system with its mounts, and the DLM locks of a cluster file system. */
import { entryOf } from '../../kernel/records';
import { ioFailure } from '../../storage/io';
import { isStopped, JOURNAL_LOCK, ownLocks, recoveryBlocker } from '../../storage/lockspaces';
import { mountsOf } from '../../storage/mounts';
import type { Lockspace } from '../../world/dlm';
import type { Volume } from '../../world/filesystem';
import type { Machine } from '../../world/machine';
import type { BlockDevice } from '../../world/storage';
import { type DiagramContext, sizeText } from './context';
import { cellsOf, type DiagramRow, type Mark, marks } from './diagram';
import { contentOf, devicesAbove, type Layer } from './layer';

/** Rounding and DRBD's metadata leave a little of a device unused, so this share of it counts as all. */
const FULL_SHARE = 0.9;

interface Mounted {
  readonly machine: Machine;
  readonly device: BlockDevice;
  readonly volume: Volume;
}

/** Also looks above the devices, since a kernel keeps its mounts when the disk below them is wiped or gone. */
function mountedOn(machine: Machine, devices: readonly BlockDevice[]): Mounted[] {
  const all = new Set(devices);
  for (const device of all) for (const above of devicesAbove(machine, [device])) all.add(above);
  return [...all].flatMap((device) => {
    const volume = entryOf(machine.volumes, device.name);
    return volume ? { machine, device, volume } : [];
  });
}

export function filesystemRows(context: DiagramContext, layer: Layer): DiagramRow[] {
  const t = context.t.storage;
  const content = contentOf(layer);
  const filesystem = content?.kind === 'filesystem' ? content : undefined;
  const mounted = context.machines.flatMap((machine) => mountedOn(machine, layer.devicesOn(machine)));
  const name = filesystem?.signature.type ?? mounted[0]?.volume.type;
  if (name === undefined) return [];

  const sizes = context.machines.flatMap(layer.devicesOn).map(({ size }) => size);
  const canGrow = filesystem && sizes.length > 0 && filesystem.size < Math.min(...sizes) * FULL_SHARE;
  const { journals } = filesystem?.superblock ?? {};
  const notes = marks(
    journals !== undefined && { id: 'journals', tone: 'plain', text: t.journals(Number(journals)) },
    canGrow && { id: 'size', tone: 'warn', text: t.spansOnly(sizeText(filesystem.size)), isDiagnostic: true },
    filesystem?.damage && { id: 'damaged', tone: 'bad', text: t.damaged, isDiagnostic: true },
    !filesystem && layer.extents && { id: 'wiped', tone: 'bad', text: t.noSignature, isDiagnostic: true },
    mounted.length === 0 && { id: 'unmounted', tone: 'absent', text: t.unmounted },
  );
  const cells = cellsOf(context.machines, (machine) =>
    mounted.filter((each) => each.machine === machine).flatMap((each) => mountMarks(context, each, mounted)),
  );
  return [
    { id: `${layer.id} fs`, kind: 'filesystem', depth: layer.depth, label: t.filesystem, name, notes, cells },
    ...lockRows(context, layer, mounted),
  ];
}

function mountMarks({ world, t: { storage: t } }: DiagramContext, own: Mounted, all: readonly Mounted[]): Mark[] {
  const { machine, device, volume } = own;
  const [mount] = mountsOf(machine, device);
  if (!mount) return [];

  const isReadOnly = mount.options.split(',').includes('ro');
  const failure = ioFailure({ world, machine, device }, isReadOnly ? 'read' : 'write');
  const hasRival = all.some(
    (other) =>
      other !== own && other.volume.disk?.uuid === volume.disk?.uuid && !(volume.coherent && other.volume.coherent),
  );
  const state = (): Omit<Mark, 'id'> => {
    if (volume.failure) return { tone: 'bad', text: volume.failure === 'EROFS' ? t.readOnly : t.failures.EIO };
    if (failure) return { tone: failure === 'blocked' ? 'warn' : 'bad', text: t.failures[failure] };
    if (hasRival) return { tone: 'bad', text: t.mountedTwice };
    if (volume.waiting) return { tone: 'warn', text: t.frozen };
    return { tone: 'good', text: isReadOnly ? t.readOnly : undefined };
  };
  return [{ id: mount.target, code: mount.target, ...state() }];
}

const unfencedPeers = ({ dlm }: Machine): string[] =>
  Object.values(dlm?.daemon?.peers ?? {}).flatMap(({ state, machine }) => (state === 'failed' ? machine : []));

/** What a lockspace that grants nothing is waiting for. */
export function lockWait(context: DiagramContext, machine: Machine, space: Lockspace): Omit<Mark, 'id'> | undefined {
  const t = context.t.storage;
  if (!isStopped(machine, space)) return undefined;
  const blocker = recoveryBlocker(machine);
  if (blocker === 'fencing') return { tone: 'warn', text: t.waitsForFencing(unfencedPeers(machine).join(', ')) };
  return { tone: 'warn', text: blocker === 'quorum' ? t.waitsForQuorum : t.stopped };
}

function lockRows(context: DiagramContext, layer: Layer, mounted: readonly Mounted[]): DiagramRow[] {
  const t = context.t.storage;
  const members = mounted.flatMap(({ machine, device }) => {
    const space = machine.dlm?.lockspaces.find(({ filesystem }) => filesystem?.device === device.name);
    return space ? { machine, space } : [];
  });
  const name = members[0]?.space.name;
  if (name === undefined) return [];

  const failed = members.flatMap(({ machine, space }) =>
    space.failed.map((node) => entryOf(machine.dlm?.daemon?.peers, `${node}`)?.machine),
  );
  const cells = cellsOf(context.machines, (machine) => {
    const space = members.find((member) => member.machine === machine)?.space;
    if (!space) return marks(failed.includes(machine.name) && { id: 'lock', tone: 'bad', text: t.unreleased });
    const journal = ownLocks(machine, name).find(({ resource }) => resource.startsWith(JOURNAL_LOCK));
    const text = journal ? t.journal(journal.resource.slice(JOURNAL_LOCK.length)) : t.member;
    return [{ id: 'lock', ...(lockWait(context, machine, space) ?? { tone: 'plain', text }) }];
  }).map((cell) => ({ ...cell, marks: cell.marks.map((mark) => ({ ...mark, isDiagnostic: true })) }));
  return [{ id: `${layer.id} dlm`, kind: 'lock', depth: layer.depth + 1, label: t.lockspace, name, notes: [], cells }];
}
