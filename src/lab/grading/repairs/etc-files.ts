/** The guests' changed files in /etc. A path stands for that file on all of them. */

import { recover } from '../../../kernel/expected-errors';
import { entryOf } from '../../../kernel/records';
import { FileError, placeInode, removeDirectory, removeFile } from '../../../machine/files';
import type { Sandbox } from '../../../simulation/scripts/sandbox';
import type { Inode } from '../../../world/file';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';

interface Difference {
  readonly path: string;
  readonly before?: Inode;
  readonly after?: Inode;
}

const printOf = (inode?: Inode) => JSON.stringify({ ...inode, mtime: 0 });

function differences(path: string, before?: Inode, after?: Inode): Difference[] {
  if (before === after) return [];
  if (before?.kind !== 'directory' || after?.kind !== 'directory')
    return printOf(before) === printOf(after) ? [] : [{ path, before, after }];

  return Object.keys({ ...before.entries, ...after.entries }).flatMap((name) =>
    differences(`${path}/${name}`, entryOf(before.entries, name), entryOf(after.entries, name)),
  );
}

function differencesOf(start: World, world: World): (Difference & { machine: string })[] {
  return Object.values(world.machines).flatMap(({ name, kind, root }) => {
    const original = entryOf(start.machines, name);
    if (!original || kind === 'hypervisor') return [];

    return differences('/etc', original.root.entries.etc, root.entries.etc).map((each) => ({ ...each, machine: name }));
  });
}

export const changedFiles = (start: World, world: World): string[] =>
  [...new Set(differencesOf(start, world).map(({ path }) => path))].sort();

export function restoreFiles(sandbox: Sandbox, start: World, paths: readonly string[]): void {
  const undone = differencesOf(start, sandbox.world).filter(({ path }) => paths.includes(path));

  sandbox.runtime.transact((world) => {
    const options = { time: world.epoch + world.now, recursive: true };

    for (const { machine: name, path, before, after } of undone) {
      const machine = entryOf(world.machines, name) as Machine;
      const remove = after?.kind === 'directory' ? removeDirectory : removeFile;

      // The student may have mounted something over the file.
      recover(FileError, undefined, () => {
        if (after) remove(machine, path, options);
        if (before) placeInode(machine, path, structuredClone(before), options);
      });
    }
  });
}
