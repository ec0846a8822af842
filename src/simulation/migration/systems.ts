import type { Directory, Inode } from '../../world/file';
import type { Image, System } from '../../world/image';
import type { Machine, MachineState } from '../../world/machine';
import type { World } from '../../world/world';

/** Undo steps share most of their worlds, so these functions copy what they change and return the rest as it is. */

export function withFields<T extends object>(value: T, fields: Partial<T>): T {
  const changed = Object.entries(fields).filter(([name, field]) => field !== value[name as keyof T]);
  return changed.length === 0 ? value : { ...value, ...Object.fromEntries(changed) };
}

export function mapList<T>(list: readonly T[], change: (item: T) => T): T[] {
  const changed = list.map(change);
  return changed.every((item, at) => item === list[at]) ? (list as T[]) : changed;
}

export const mapRecord = <T>(record: Record<string, T>, change: (item: T, name: string) => T): Record<string, T> =>
  withFields(record, Object.fromEntries(Object.entries(record).map(([name, item]) => [name, change(item, name)])));

export const mapEntries = (directory: Directory, change: (inode: Inode, name: string) => Inode): Directory =>
  withFields(directory, { entries: mapRecord(directory.entries, change) });

export type DirectoryChange = (directory: Directory) => Directory;

/** Changes the directory at a path below `root`, if there is one. */
export function changeDirectory(
  root: Directory,
  [first, ...rest]: readonly string[],
  change: DirectoryChange,
): Directory {
  if (first === undefined) return change(root);
  return mapEntries(root, (inode, name) =>
    name === first && inode.kind === 'directory' ? changeDirectory(inode, rest, change) : inode,
  );
}

/** Changes the root directory of every system that can boot: in machines, their snapshots and saved states, and disk images. */
export function mapSystems(world: World, change: DirectoryChange): World {
  const inSystem = <S extends System>(system: S): S => withFields<System>(system, { root: change(system.root) }) as S;
  const inImage = (image: Image): Image =>
    withFields(image, {
      system: image.system && 'root' in image.system ? inSystem(image.system) : image.system,
      snapshots:
        image.snapshots &&
        mapList(image.snapshots, (each) => withFields(each, { system: each.system && inSystem(each.system) })),
    });
  const inImages = (inode: Inode): Inode => {
    if (inode.kind === 'directory') return mapEntries(inode, inImages);
    return inode.kind === 'file' && inode.image ? withFields(inode, { image: inImage(inode.image) }) : inode;
  };
  const inMachine = (machine: Machine): Machine =>
    withFields(machine, {
      root: change(machine.kind === 'guest' ? machine.root : mapEntries(machine.root, inImages)),
      saved: machine.saved && inSystem(machine.saved),
      snapshots: mapList(machine.snapshots, (each) => withFields(each, { state: inSystem(each.state) })),
    });
  return withFields(world, { machines: mapRecord(world.machines, inMachine) });
}

/** Each machine as it is, and as it would be after reverting to any of its snapshots. */
export const machineStates = (world: World): Machine[] =>
  Object.values(world.machines).flatMap((machine) => [
    machine,
    ...machine.snapshots.map(({ state }) => ({ ...state, snapshots: [] })),
  ]);

/** Changes every machine as it is, and as its snapshots and its saved state have it. */
export function mapStates(world: World, change: (state: MachineState) => MachineState): World {
  const inMachine = (machine: Machine): Machine =>
    withFields(change(machine) as Machine, {
      saved: machine.saved && change(machine.saved),
      snapshots: mapList(machine.snapshots, (each) => withFields(each, { state: change(each.state) })),
    });
  return withFields(world, { machines: mapRecord(world.machines, inMachine) });
}

/** Changes the text of the file at a path below `root`, if there is one. */
export function changeText(root: Directory, path: string, change: (text: string) => string): Directory {
  const names = path.split('/').filter(Boolean);
  return changeDirectory(root, names.slice(0, -1), (folder) =>
    mapEntries(folder, (file, name) =>
      name === names.at(-1) && file.kind === 'file' ? withFields(file, { content: change(file.content) }) : file,
    ),
  );
}

/** Changes every object in a value, the inner ones first. It reaches what lies on disks, at the cost of reading everything. */
export function mapObjects<T>(value: T, change: (object: Record<string, unknown>) => object): T {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return mapList(value, (item) => mapObjects(item, change)) as T;

  return change(mapRecord(value as Record<string, unknown>, (item) => mapObjects(item, change))) as T;
}
