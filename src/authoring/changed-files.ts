import { entryOf } from '../kernel/records';
import { isVolatileFile } from '../lab/grading/world-difference';
import type { Directory } from '../world/file';
import type { Machine } from '../world/machine';

export interface FileChange {
  readonly path: string;
  /** Undefined if the file doesn't exist in that state. */
  readonly before: string | undefined;
  readonly after: string | undefined;
}

/** The text files that differ between two states of a machine, including those on mounted file systems. */
export function changedFiles(before: Machine | undefined, after: Machine): FileChange[] {
  const mounted = (after.mounts ?? []).flatMap(({ target, volume, path }) =>
    volume !== null && path === '/'
      ? changesUnder(target, entryOf(before?.volumes, volume)?.root, entryOf(after.volumes, volume)?.root)
      : [],
  );
  return [...changesUnder('', before?.root, after.root), ...mounted];
}

function changesUnder(folder: string, one: Directory | undefined, other: Directory | undefined): FileChange[] {
  if (one === other) return [];
  return Object.keys({ ...one?.entries, ...other?.entries }).flatMap((name) => {
    if (isVolatileFile(name, folder)) return [];
    const path = `${folder}/${name}`;
    const both = [entryOf(one?.entries, name), entryOf(other?.entries, name)];
    const [before, after] = both.map((each) =>
      each?.kind === 'file' && each.size === undefined ? each.content : undefined,
    );
    const [was, is] = both.map((each) => (each?.kind === 'directory' ? each : undefined));
    return before === after ? changesUnder(path, was, is) : [{ path, before, after }];
  });
}
