/**
 * Determines an inode's SELinux type. Only types that were set, inherited or carried along by a move are stored. All
 * others are derived from the path, so that a machine's thousands of files need no labels.
 */
import type { Inode } from '../../world/file';
import type { Resolved } from '../walk';
import { inheritedType, originalType } from './policy';

type Place = Pick<Resolved, 'path' | 'on'>;

/** Returns the SELinux type that a mount forces on all its files, overriding their stored labels. */
export const mountType = ({ on: { volume } }: Place): string | undefined => volume?.context ?? (volume?.nfs && 'nfs_t');

export function typeAt(place: Place, inode: Readonly<Pick<Inode, 'label'>>): string {
  const { volume, graft } = place.on;
  const type = mountType(place) ?? inode.label;
  if (type !== undefined) return type;
  if (volume) return volume.disk ? 'unlabeled_t' : 'tmpfs_t';
  return originalType(graft ? `${graft.path}${place.path.slice(graft.target.length)}`.replace('//', '/') : place.path);
}

/**
 * Returns a new inode with the SELinux type that it gets at its place. What a user's program creates inherits from its
 * directory. The system's own writers, such as useradd and the daemons, have rules in the policy that give their files
 * the type of their path, so these inherit only a type that the directory was given.
 */
export function labelled(inode: Inode, at: Resolved, creator: 'user' | 'system'): Inode {
  if (mountType(at) || (creator === 'system' && !inode.label && !at.parent.label)) return inode;

  const directory = { on: at.on, path: at.path.slice(0, at.path.lastIndexOf('/')) || '/' };
  const { label: given, ...unlabelled } = inode;
  const label = given ?? inheritedType(typeAt(directory, at.parent), at.name, inode.kind === 'directory');
  return label === typeAt(at, {}) ? unlabelled : { ...unlabelled, label };
}

/** Stores the SELinux types of a moved tree, since a move keeps types that were derived from the old path. */
export function keepTypes(moved: Inode, from: Place, to: Place): void {
  if (mountType(to)) return;
  const type = typeAt(from, moved);
  if (type !== typeAt(to, moved)) moved.label = type;
  if (moved.kind !== 'directory') return;
  for (const [name, entry] of Object.entries(moved.entries))
    keepTypes(entry, { on: from.on, path: `${from.path}/${name}` }, { on: to.on, path: `${to.path}/${name}` });
}
