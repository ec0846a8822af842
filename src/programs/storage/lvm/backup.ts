/** A group's metadata as text, in /etc/lvm/backup as it is and in /etc/lvm/archive as it was before each change. */

import { entryOf } from '../../../kernel/records';
import { FileError, peekInode, readFileIfThere, removeFileIfThere, writeFile } from '../../../machine/files';
import {
  extentsIn,
  imagesOf,
  isSubVolume,
  lengthOf,
  segmentsOf,
  setImages,
  subVolumesOf,
} from '../../../storage/lvm/layout';
import { freeAreas, usedAreas, volumeNamed } from '../../../storage/lvm/metadata';
import { moveOf, moveVolumesOf } from '../../../storage/lvm/move';
import { listOf, ParseError, type Section, textLines, type Value } from '../../../storage/lvm/text';
import type { Area, LogicalVolume, PhysicalVolume, VolumeGroup } from '../../../world/lvm';
import { layoutDuring, type MovedPiece } from './backup-moves';
import { nameProblem, UUID } from './names';
import type { Session } from './session';
import { SECTOR } from './sizes';

const ARCHIVE = '/etc/lvm/archive';
const KEPT_ARCHIVES = 10;
const MOVE_NAME = /^pvmove\d+$/;

export const backupPath = (vg: string): string => `/etc/lvm/backup/${vg}`;

/** The oldest first. */
export function archivesOf({ machine }: Session, vg: string): string[] {
  const directory = peekInode(machine, ARCHIVE);
  const names = directory?.kind === 'directory' ? Object.keys(directory.entries).sort() : [];
  return names.filter((name) => /^(.*)_\d+-\d+\.vg$/.exec(name)?.[1] === vg).map((name) => `${ARCHIVE}/${name}`);
}

const section = (entries: Record<string, Value | Section>): Section => new Map(Object.entries(entries));
const flags = (all: Record<string, unknown>) => Object.keys(all).filter((name) => entryOf(all, name));

function placeOf(vg: VolumeGroup, { pv, start }: Area): [string, number] {
  const at = vg.pvs.findIndex(({ uuid }) => uuid === pv);
  return [at < 0 ? pv : `pv${at}`, start];
}

function moveSection(vg: VolumeGroup, volume: LogicalVolume, pieces: readonly MovedPiece[]): Section {
  const segments = pieces.map(({ start, from, to }, at) => [
    `segment${at + 1}`,
    section({
      start_extent: start,
      extent_count: from.extents,
      type: 'mirror',
      mirror_count: 2,
      extents_moved: 0,
      mirrors: [...placeOf(vg, from), ...placeOf(vg, to)],
    }),
  ]);
  return section({
    // The simulated move has no UUID of its own.
    id: volume.uuid.replace(/_.*/, ''),
    status: ['READ', 'WRITE', 'PVMOVE', 'LOCKED'],
    flags: [],
    creation_time: volume.createdAt,
    creation_host: volume.createdOn,
    allocation_policy: 'contiguous',
    segment_count: segments.length,
    ...Object.fromEntries(segments),
  });
}

function volumeSections(vg: VolumeGroup): Section {
  const moves = vg.lvs
    .flatMap((lv) => moveVolumesOf(vg, lv))
    .map((volume) => ({ volume, ...layoutDuring(vg, volume.move) }));
  const locked = moves.flatMap(({ lvs }) => lvs);
  const lvs = vg.lvs.map((lv) => locked.find(({ uuid }) => uuid === lv.uuid) ?? lv);

  return new Map([
    ...lvs.flatMap((lv) => [lv, ...subVolumesOf(lv)]).map((lv) => [lv.name, volumeSection(vg, lv)] as const),
    ...moves.map(({ volume, pieces }) => [volume.name, moveSection(vg, volume, pieces)] as const),
  ]);
}

function volumeSection(vg: VolumeGroup, lv: LogicalVolume): Section {
  const segments = segmentsOf(lv).map(({ start, extents, areas }, at) => [
    `segment${at + 1}`,
    section({
      start_extent: start,
      extent_count: extents,
      ...(lv.images
        ? {
            type: 'raid1',
            device_count: lv.images,
            raids: imagesOf(lv).flatMap(({ index }) => [`${lv.name}_rmeta_${index}`, `${lv.name}_rimage_${index}`]),
          }
        : {
            type: 'striped',
            stripe_count: areas.length,
            ...(lv.striping && { stripe_size: lv.striping.size / SECTOR }),
            stripes: areas.flatMap((area) => placeOf(vg, area)),
          }),
    }),
  ]);
  return section({
    id: isSubVolume(lv) ? lv.parent.uuid : lv.uuid,
    status: flags({ READ: true, WRITE: lv.writable, VISIBLE: !isSubVolume(lv), LOCKED: moveOf(vg, lv) }),
    flags: flags({ NOAUTOACTIVATE: !lv.autoactivation, ACTIVATION_SKIP: lv.activationSkip }),
    tags: lv.tags,
    creation_time: lv.createdAt,
    creation_host: lv.createdOn,
    ...(lv.origin && { origin: lv.origin }),
    segment_count: segments.length,
    ...Object.fromEntries(segments),
  });
}

function groupSection(vg: VolumeGroup): Section {
  const physical = ({ uuid, hint, allocatable, tags, size, dataStart, extents }: PhysicalVolume) =>
    section({
      id: uuid,
      device: hint,
      status: flags({ ALLOCATABLE: allocatable }),
      tags,
      dev_size: size / SECTOR,
      pe_start: dataStart / SECTOR,
      pe_count: extents,
    });
  return section({
    id: vg.uuid,
    seqno: vg.seqno,
    format: 'lvm2',
    status: flags({ EXPORTED: vg.exported, RESIZEABLE: true, READ: true, WRITE: true }),
    flags: flags({ NOAUTOACTIVATE: !vg.autoactivation }),
    tags: vg.tags,
    ...(vg.systemId && { system_id: vg.systemId }),
    ...(vg.cluster && { lock_type: 'dlm', lock_args: `1.0.0:${vg.cluster}` }),
    extent_size: vg.extentSize / SECTOR,
    physical_volumes: new Map(vg.pvs.map((pv, at) => [`pv${at}`, physical(pv)])),
    logical_volumes: volumeSections(vg),
  });
}

/** Throws FileError. */
export function writeBackup(lvm: Session, path: string, vg: VolumeGroup, when: 'before' | 'after'): void {
  const { time } = lvm;
  const head = section({
    contents: 'Text Format Volume Group',
    version: 1,
    description: `Created *${when}* executing '${lvm.process.argv.join(' ')}'`,
    creation_host: lvm.machine.hostname,
    creation_time: Math.floor(time / 1000),
  });
  const lines = [...textLines(head, ' = '), '', ...textLines(new Map([[vg.name, groupSection(vg)]]), ' = ')];
  lvm.change(({ machine }) => writeFile(machine, path, `${lines.join('\n')}\n`, { time, mode: 0o600 }));
}

/** After a change; the group wasn't there before it, or isn't any more. */
export function keepBackups(lvm: Session, before: VolumeGroup | undefined, after: VolumeGroup | undefined): void {
  const { config, time } = lvm;
  const remove = (path: string) => lvm.change(({ machine }) => removeFileIfThere(machine, path, time));
  try {
    if (before && config.isOn('backup/archive')) {
      const older = archivesOf(lvm, before.name);
      const number = Number(/_(\d+)-\d+\.vg$/.exec(older.at(-1) ?? '')?.[1] ?? -1) + 1;
      writeBackup(
        lvm,
        `${ARCHIVE}/${before.name}_${`${number}`.padStart(5, '0')}-${time % 2 ** 31}.vg`,
        before,
        'before',
      );
      older.slice(0, 1 - KEPT_ARCHIVES).forEach(remove);
    }
    if (before && before.name !== after?.name) remove(backupPath(before.name));
    if (after && config.isOn('backup/backup')) writeBackup(lvm, backupPath(after.name), after, 'after');
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    lvm.warnOnce('WARNING: This metadata update is NOT backed up.');
  }
}

/** vgs renews a backup that has missed a change, such as the end of a move in the background. */
export function renewStaleBackup(lvm: Session, vg: VolumeGroup): void {
  const kept = /^\s*seqno = (\d+)/m.exec(readFileIfThere(lvm.machine, backupPath(vg.name)) ?? '')?.[1];
  if (Number(kept) < vg.seqno) keepBackups(lvm, undefined, vg);
}

/** The sections in a section, each with readers that refuse what is missing. */
function partsOf(parent: Value | Section | undefined) {
  return [...(parent instanceof Map ? parent : [])].flatMap(([name, node]) => {
    if (!(node instanceof Map)) return [];
    const list = (key: string) => listOf(node.get(key));
    const text = (key: string, form = /^/, at = 0) => {
      const value = list(key)[at] ?? '';
      if (!form.test(value) || (nameProblem(name) && !MOVE_NAME.test(name)))
        throw new ParseError(`Couldn't read '${key}' for ${name}.`);
      return value;
    };
    const has = (flag: string) => [...list('status'), ...list('flags')].includes(flag);
    return [{ name, node, list, text, has, number: (key: string, at = 0) => Number(text(key, /^\d+$/, at)) }];
  });
}

/** Whether the backup was made during a pvmove. */
export const hasMove = (tree: Section): boolean =>
  partsOf(partsOf(tree)[0]?.node.get('logical_volumes')).some(({ name }) => MOVE_NAME.test(name));

/** The group of a backup, which somebody may have edited. Moving extents are at their source. Throws ParseError. */
export function groupIn(tree: Section): VolumeGroup {
  const [group] = partsOf(tree);
  if (!group) throw new ParseError("Couldn't find volume group in file.");
  const physical = partsOf(group.node.get('physical_volumes'));
  const pvs = physical.map(({ text, number, has, list }) => ({
    uuid: text('id', UUID),
    hint: text('device'),
    size: number('dev_size') * SECTOR,
    dataStart: number('pe_start') * SECTOR,
    extents: number('pe_count'),
    allocatable: has('ALLOCATABLE'),
    tags: list('tags'),
  }));
  const logical = partsOf(group.node.get('logical_volumes'));
  const sourceOf = (name: string, start: number): [string, number] => {
    const mirror = logical.find((each) => each.name === name && MOVE_NAME.test(name));
    const piece = partsOf(mirror?.node).find((each) => each.number('start_extent') === start);
    return piece ? [piece.text('mirrors'), piece.number('mirrors', 1)] : [name, start];
  };
  const areasIn = (node: Section | undefined) =>
    partsOf(node).flatMap((segment) => {
      const count = segment.number('stripe_count');
      const extents = segment.number('extent_count') / count;
      if (!Number.isInteger(extents) || segment.list('stripes').length !== 2 * count)
        throw new ParseError(`Incorrect number of areas in area array for segment ${segment.name}.`);
      return Array.from({ length: count }, (_, at) => {
        const [name, start] = sourceOf(segment.text('stripes', /^/, 2 * at), segment.number('stripes', 2 * at + 1));
        const pv = physical.find((each) => each.name === name);
        if (!pv) throw new ParseError(`Couldn't find volume '${name}' for segment '${segment.name}'.`);
        return { pv: pv.text('id'), start, extents };
      });
    });
  const layoutIn = (name: string, node: Section): Pick<LogicalVolume, 'segments' | 'images' | 'striping'> => {
    const [first] = partsOf(node);
    if (first?.text('type') === 'raid1') {
      const hidden = (suffix: string) => areasIn(logical.find((each) => each.name === name + suffix)?.node);
      const layout = { segments: [] };
      const length = Number(first.text('device_count', /^([2-9]|10)$/));
      setImages(
        layout,
        Array.from({ length }, (_, at) => ({ data: hidden(`_rimage_${at}`), metadata: hidden(`_rmeta_${at}`) })),
      );
      return layout;
    }
    const stripes = first?.number('stripe_count') ?? 1;
    const striping = first && stripes > 1 && { stripes, size: first.number('stripe_size') * SECTOR };
    return { segments: areasIn(node), ...(striping && { striping }) };
  };
  const lvs = logical
    .filter(({ name }) => !/_r(image|meta)_\d+$/.test(name) && !MOVE_NAME.test(name))
    .map(({ name, node, text, number, has, list }) => ({
      name,
      uuid: text('id', UUID),
      createdOn: text('creation_host'),
      createdAt: number('creation_time'),
      writable: has('WRITE'),
      autoactivation: !has('NOAUTOACTIVATE'),
      activationSkip: has('ACTIVATION_SKIP'),
      tags: list('tags'),
      ...(text('origin') && { origin: text('origin') }),
      ...layoutIn(name, node),
    }));
  const vg = {
    name: group.name,
    uuid: group.text('id', UUID),
    seqno: group.number('seqno'),
    extentSize: group.number('extent_size') * SECTOR,
    systemId: group.text('system_id'),
    cluster: group.text('lock_args').replace(/^[^:]*:/, ''),
    exported: group.has('EXPORTED'),
    autoactivation: !group.has('NOAUTOACTIVATE'),
    tags: group.list('tags'),
    pvs,
    lvs,
  };
  const addsUp = (pv: PhysicalVolume) =>
    pv.dataStart > 0 && extentsIn([...usedAreas(vg, pv), ...freeAreas(vg, pv)]) === pv.extents;
  const isWhole = (lv: LogicalVolume) =>
    lengthOf(lv) > 0 &&
    lv.segments.length % (lv.striping?.stripes ?? 1) === 0 &&
    (!lv.origin || (volumeNamed(vg, lv.origin) ?? lv).origin === undefined);
  if (vg.extentSize === 0 || pvs.length === 0 || !pvs.every(addsUp) || !lvs.every(isWhole))
    throw new ParseError(`Couldn't read all logical volumes for volume group ${vg.name}.`);
  return vg;
}
