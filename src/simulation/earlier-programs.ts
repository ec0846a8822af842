/** Rebuilds the start of a result from before 1.3.0, when Debian's iputils-ping still brought arping. */
import type { World } from '../world/world';
import { changeDirectory, type DirectoryChange, mapSystems } from './migration/systems';

/** A machine of another distribution has it already. */
const addArping: DirectoryChange = (root) =>
  changeDirectory(root, ['usr', 'sbin'], (folder) => {
    if (folder.entries.arping) return folder;

    const { mtime } = folder;
    const arping = { kind: 'file', mode: 0o755, uid: 0, gid: 0, mtime, content: '', program: 'arping' } as const;
    return { ...folder, entries: { ...folder.entries, arping } };
  });

export function withEarlierPrograms(world: World): World {
  const hasDebianPing = Object.values(world.machines).some(({ packages }) => 'iputils-ping' in packages);
  return hasDebianPing ? mapSystems(world, addArping) : world;
}
