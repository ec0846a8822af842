/** What the parameters `fs.protected_*` forbid. `walk` applies the one for symbolic links. */
import type { Inode } from '../world/file';
import type { Machine } from '../world/machine';
import { type Actor, isPlanted, permitted, protection, walk } from './walk';

const READ_AND_WRITE = 6;

/** A user may link only a file of their own, or one that they can read and write. */
export function mayLink(machine: Machine, inode: Inode, actor: Actor | null): boolean {
  if (!actor || actor.uid === 0 || actor.uid === inode.uid) return true;
  return (inode.kind === 'file' && permitted(inode, actor, READ_AND_WRITE)) || !protection(machine, 'hardlinks');
}

/** Whether an open that would create the file is refused, even to root, because another user's file is there. */
export function isProtectedFromCreating(machine: Machine, path: string, actor: Actor): boolean {
  const at = walk(machine, path, {}, true);
  if (typeof at === 'string' || !at.inode || !isPlanted(at.parent, at.inode, actor, 0o022)) return false;

  const level = protection(machine, 'regular');
  return level > 1 || (level === 1 && isPlanted(at.parent, at.inode, actor));
}
