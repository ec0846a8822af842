import type { Machine } from '../../world/machine';
import { type Actor, FileError, inodeToChange, listDirectory, normalizePath, stat } from '../files';
import { type LookupOptions, walk } from '../walk';
import { mountType, typeAt } from './inode-labels';
import { prescribedTypes } from './local-contexts';
import { modeOf } from './mode';

/** Returns the SELinux type of a file; undefined if the file is missing or SELinux is disabled. */
export function labelOf(machine: Machine, path: string, { follow }: LookupOptions = {}): string | undefined {
  const at = walk(machine, path, { follow }, true);
  return typeof at === 'string' || !at.inode || modeOf(machine) === 'disabled' ? undefined : typeAt(at, at.inode);
}

/** Whether files at a path can be labelled individually. False on NFS and on mounts with `context=`. */
export function takesLabels(machine: Machine, path: string, { follow }: LookupOptions = {}): boolean {
  const at = walk(machine, path, { follow }, true);
  return typeof at === 'string' || mountType(at) === undefined;
}

/** Sets a file's SELinux type. Throws FileError. */
export function setLabel(machine: Machine, path: string, type: string, options: LookupOptions): void {
  if (!takesLabels(machine, path, options)) throw new FileError('EOPNOTSUPP', path);
  const inode = inodeToChange(machine, path, options);
  if (options.as && options.as.uid !== 0 && options.as.uid !== inode.uid) throw new FileError('EPERM', path);
  inode.label = type;
}

export interface Relabelling {
  readonly path: string;
  readonly from: string;
  readonly to: string;
}

/**
 * Finds the files at a resolved path, and below it if `descends` is set, whose SELinux types differ from the policy's.
 * Throws FileError.
 */
export function mislabelled(machine: Machine, top: string, descends: boolean, as: Actor | null = null): Relabelling[] {
  const prescribed = prescribedTypes(machine);
  const visit = (path: string): Relabelling[] => {
    const { kind } = stat(machine, path, { as, follow: false });
    const [from, to] = [labelOf(machine, path, { follow: false }), prescribed(path)];
    const isWrong = from && to && from !== to && takesLabels(machine, path, { follow: false });
    const names = descends && kind === 'directory' ? listDirectory(machine, path, as) : [];
    return [...(isWrong ? [{ path, from, to }] : []), ...names.flatMap((name) => visit(normalizePath(name, path)))];
  };
  return visit(top);
}
