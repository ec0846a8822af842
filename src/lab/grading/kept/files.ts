/** Compares all files of a directory with those of a lab's start. New files and appended text are no loss. */
import { clustersOf } from '../../../analysis/facts/clusters';
import { primitivesIn } from '../../../analysis/facts/primitives';
import { entryOf } from '../../../kernel/records';
import { filesBelow } from '../../../machine/file-tree';
import { peekInode, volumeAt } from '../../../machine/files';
import { isUnder } from '../../../storage/mounts';
import type { Translated } from '../../../text/translated';
import type { RegularFile } from '../../../world/file';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import { lostTables } from './rows';

export interface LostFile {
  readonly path: string;
  readonly machine: string;
  readonly isMissing?: boolean;
  /** The file holds this table of a database. */
  readonly table?: string;
}

/** A directory with one of these belongs to a database. */
const DATABASE_FILES = ['PG_VERSION', 'ibdata1', 'aria_log_control'];

const primitivesOf = (world: World) => clustersOf(world).flatMap(({ cib }) => primitivesIn(cib));

export const mountPointsIn = (world: World): string[] =>
  primitivesOf(world).flatMap(({ directory }) => directory ?? []);

const isShared = (world: World, directory: string) => mountPointsIn(world).some((mount) => isUnder(directory, mount));

/** Shared data can be read only where it is mounted. */
const readersOf = (world: World, directory: string): Machine[] =>
  Object.values(world.machines).filter((machine) => {
    const volume = volumeAt(machine, directory);
    const isMounted = volume !== undefined && !volume.failure;
    return machine.power === 'running' && (isMounted || !isShared(world, directory));
  });

export const isDatabase = (machine: Machine, directory: string): boolean =>
  DATABASE_FILES.some((name) => peekInode(machine, `${directory}/${name}`));

export const isNfsState = (world: World, path: string): boolean =>
  primitivesOf(world).some(
    ({ parameters: { nfs_shared_infodir: state } }) => state !== undefined && isUnder(path, state),
  );

function lostBetween(start: World, before: Machine, after: Machine, directory: string): LostFile[] {
  const databases: string[] = [];
  const isSkipped = (below: string) => {
    const path = directory + below;
    if (!isDatabase(before, path)) return isNfsState(start, path);

    databases.push(path);
    return true;
  };

  const isSameDisk = volumeAt(before, directory)?.disk?.uuid === volumeAt(after, directory)?.disk?.uuid;
  const isKept = (old: RegularFile, file: RegularFile) => {
    if (old.size === undefined) return file.content.startsWith(old.content.trimEnd());
    // The bytes of a large file aren't simulated, so its time tells whether it was rewritten. A disk image is meant to be.
    const isRewritten = isSameDisk && !file.extents && file.mtime > Math.max(old.mtime, start.epoch + start.now);
    return (file.size ?? 0) >= old.size && !isRewritten;
  };

  const files = [...filesBelow(before, directory, isSkipped)].flatMap(([below, old]) => {
    const path = directory + below;
    const file = peekInode(after, path);
    return file?.kind === 'file' && isKept(old, file) ? [] : { path, isMissing: !file };
  });
  const tables = databases.flatMap((each) => lostTables(before, after, each));

  return [...files, ...tables].map((lost) => ({ ...lost, machine: after.name }));
}

/** The machines whose copies of a directory are compared. Empty while shared data is mounted nowhere, as during a takeover. */
export function copiesOf(start: World, world: World, directory: string): { before: Machine; after: Machine }[] {
  const originals = readersOf(start, directory);
  if (!isShared(start, directory) && !isShared(world, directory))
    return originals.flatMap((before) => {
      const after = entryOf(world.machines, before.name);
      return after?.power === 'running' ? { before, after } : [];
    });

  const mounting = readersOf(world, directory).filter((machine) => volumeAt(machine, directory));
  return originals.flatMap((before) => mounting.map((after) => ({ before, after })));
}

export const lostFiles = (start: World, world: World, directory: string): LostFile[] =>
  copiesOf(start, world, directory).flatMap(({ before, after }) => lostBetween(start, before, after, directory));

export function lossText({ path, machine, isMissing, table }: LostFile): Translated {
  if (table !== undefined)
    return {
      ko: `${machine}의 ${table} 테이블에서 시작할 때 있던 행이 없어졌거나 바뀌었습니다.`,
      en: `The table ${table} on ${machine} no longer has all the rows that it had at the start.`,
    };

  return isMissing
    ? {
        ko: `시작할 때 있던 ${path} 파일이 ${machine}에 없습니다.`,
        en: `${path} was there at the start, and is missing on ${machine}.`,
      }
    : {
        ko: `${machine}의 ${path} 파일에 시작할 때의 내용이 남아 있지 않습니다.`,
        en: `${path} on ${machine} no longer has what it had at the start.`,
      };
}
