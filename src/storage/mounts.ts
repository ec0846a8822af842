import { memoize } from '../kernel/memoize';
import { observerOf } from '../kernel/observer';
import { readFileIfThere, writeFile } from '../machine/files';
import { isInMemory } from '../machine/unsynced';
import type { Graft } from '../world/filesystem';
import type { Machine } from '../world/machine';
import type { BlockDevice } from '../world/storage';
import { devicePath } from './devices';

/** One line of the kernel's mount table. */
export interface Mount {
  readonly source: string;
  readonly target: string;
  readonly type: string;
  readonly options: string;
}

/** The kernel's mount table, in the order of mounting. */
export function mountTable(machine: Machine): Mount[] {
  const mounts = [...parseMounts(readFileIfThere(machine, '/proc/self/mounts') ?? '')];
  observerOf(machine)?.('mount points', mounts.flatMap(({ target }) => (isInMemory(target) ? [] : target)).join(', '));
  return mounts;
}

const parseMounts = memoize((text: string): readonly Mount[] => {
  const mounts: Mount[] = [];
  for (const line of text.split('\n')) {
    const [source, target, type, options] = line.split(' ').map(unescapeField);
    if (source !== undefined && target !== undefined && type !== undefined && options !== undefined) {
      mounts.push({ source, target, type, options });
    }
  }
  return mounts;
});

/** Whether `path` is `directory` or lies under it. */
export function isUnder(path: string, directory: string): boolean {
  return directory === '/' || path === directory || path.startsWith(`${directory}/`);
}

/** Returns the mount that contains a path; undefined if no root file system is mounted. */
export function mountOf(mounts: readonly Mount[], path: string): Mount | undefined {
  return mounts
    .filter((mount) => isUnder(path, mount.target))
    .toSorted((a, b) => a.target.length - b.target.length)
    .at(-1);
}

/** Returns the mount that contains another mount's mount point; undefined for the root. */
export function parentMount(mounts: readonly Mount[], mount: Mount): Mount | undefined {
  return mountOf(
    mounts.filter((other) => other !== mount && other.target.length < mount.target.length),
    mount.target,
  );
}

/** Decodes the octal escapes with which fstab and the mount table write whitespace and backslashes. */
export function unescapeField(field: string): string {
  return field.replace(/\\([0-7]{3})/g, (_, digits) => String.fromCharCode(Number.parseInt(digits, 8)));
}

/** Writes the kernel's mount table. `time` is Unix ms. */
export function setMountTable(machine: Machine, mounts: readonly Mount[], time: number): void {
  const field = (text: string) =>
    text.replace(/[ \t\n\\]/g, (sign) => `\\${sign.charCodeAt(0).toString(8).padStart(3, '0')}`);
  const lines = mounts.map(
    ({ source, target, type, options }) => `${[source, target, type, options].map(field).join(' ')} 0 0\n`,
  );
  writeFile(machine, '/proc/self/mounts', lines.join(''), { time, makeParents: true });
}

/** Returns the record of which volume is mounted at a mount point; undefined for the system's own mounts. */
export function graftAt(machine: Machine, target: string): Graft | undefined {
  return machine.mounts?.findLast((graft) => graft.target === target);
}

/** Returns the mounts of a device, in the order of mounting. */
export function mountsOf(machine: Machine, device: BlockDevice): Mount[] {
  return mountTable(machine).filter(
    ({ source, target }) => source === devicePath(device) || graftAt(machine, target)?.volume === device.name,
  );
}
