/**
 * Which type an inode has. Only a type that was set, inherited or moved is stored. Any other follows from where the inode
 * lies, so that a machine's thousands of files cost nothing.
 */
import type { Inode } from '../../world/file';
import type { Resolved } from '../walk';
import { originalType } from './policy';

type Place = Pick<Resolved, 'path' | 'on'>;

/** The type that a mount gives all its files, whatever they have stored. */
export const mountType = ({ on: { volume } }: Place): string | undefined => volume?.context ?? (volume?.nfs && 'nfs_t');

export function typeAt(place: Place, inode: Readonly<Inode>): string {
  const { volume, graft } = place.on;
  const type = mountType(place) ?? inode.label;
  if (type !== undefined) return type;
  if (volume) return volume.disk ? 'unlabeled_t' : 'tmpfs_t';
  return originalType(graft ? `${graft.path}${place.path.slice(graft.target.length)}`.replace('//', '/') : place.path);
}

/** A moved tree keeps its types, so those that followed from its former place are stored. */
export function keepTypes(moved: Inode, from: Place, to: Place): void {
  if (mountType(to)) return;
  const type = typeAt(from, moved);
  if (type !== typeAt(to, moved)) moved.label = type;
  if (moved.kind !== 'directory') return;
  for (const [name, entry] of Object.entries(moved.entries))
    keepTypes(entry, { on: from.on, path: `${from.path}/${name}` }, { on: to.on, path: `${to.path}/${name}` });
}
