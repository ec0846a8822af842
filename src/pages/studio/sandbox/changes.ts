import type { Directory } from '../../../world/file';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';

/** Fields that even read-only commands change. */
const VOLATILE_FIELDS = new Set([
  'log',
  'logins',
  'processes',
  'pid',
  'nextPid',
  'nextJob',
  'jobResults',
  'sudoTimestamps',
  'neighbours',
  'mtime',
  'work',
]);

const isVolatileFile = (name: string, folder: string) => name === '.bash_history' || `${folder}/${name}` === '/var/log';

/**
 * A deep comparison that ignores those fields. `path` is the inode being compared; `areEntries` marks its directory
 * entries.
 */
function differs(one: unknown, other: unknown, path = '', areEntries = false): boolean {
  if (one === other) return false;
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null) return true;
  return Object.keys({ ...one, ...other }).some((key) => {
    const both = [Reflect.get(one, key), Reflect.get(other, key)] as const;
    if (areEntries) return !isVolatileFile(key, path) && differs(...both, `${path}/${key}`);
    return !VOLATILE_FIELDS.has(key) && differs(...both, path, key === 'entries');
  });
}

/** Whether two worlds differ by more than the side effects of read-only commands. */
export const worldsDiffer = (one: World, other: World): boolean =>
  differs([one.machines, one.networks, one.lab], [other.machines, other.networks, other.lab]);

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
      ? changesUnder(target, before?.volumes?.[volume]?.root, after.volumes?.[volume]?.root)
      : [],
  );
  return [...changesUnder('', before?.root, after.root), ...mounted];
}

function changesUnder(folder: string, one: Directory | undefined, other: Directory | undefined): FileChange[] {
  if (one === other) return [];
  return Object.keys({ ...one?.entries, ...other?.entries }).flatMap((name) => {
    if (isVolatileFile(name, folder)) return [];
    const path = `${folder}/${name}`;
    const both = [one?.entries[name], other?.entries[name]];
    const [before, after] = both.map((each) =>
      each?.kind === 'file' && each.size === undefined ? each.content : undefined,
    );
    const [was, is] = both.map((each) => (each?.kind === 'directory' ? each : undefined));
    return before === after ? changesUnder(path, was, is) : [{ path, before, after }];
  });
}
