import type { Directory } from '../../../world/file';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';

/** Fields in which even a look leaves its trace. */
const TRACES = new Set([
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

const isTraceFile = (name: string, folder: string) => name === '.bash_history' || `${folder}/${name}` === '/var/log';

/** `path`: of the inode that they are, or whose `entries`. */
function differs(one: unknown, other: unknown, path = '', areEntries = false): boolean {
  if (one === other) return false;
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null) return true;
  return Object.keys({ ...one, ...other }).some((key) => {
    const both = [Reflect.get(one, key), Reflect.get(other, key)] as const;
    if (areEntries) return !isTraceFile(key, path) && differs(...both, `${path}/${key}`);
    return !TRACES.has(key) && differs(...both, path, key === 'entries');
  });
}

/** Whether two worlds differ by more than somebody having looked around. */
export const differ = (one: World, other: World): boolean =>
  differs([one.machines, one.networks, one.lab], [other.machines, other.networks, other.lab]);

export interface FileChange {
  readonly path: string;
  /** Undefined: there was, or is, no such file. */
  readonly before: string | undefined;
  readonly after: string | undefined;
}

/** The text files that differ between two moments of a machine, those on what it has mounted too. */
export function changedFiles(before: Machine | undefined, after: Machine): FileChange[] {
  const mounted = (after.mounts ?? []).flatMap(({ target, volume, path }) =>
    volume !== null && path === '/'
      ? below(target, before?.volumes?.[volume]?.root, after.volumes?.[volume]?.root)
      : [],
  );
  return [...below('', before?.root, after.root), ...mounted];
}

function below(folder: string, one: Directory | undefined, other: Directory | undefined): FileChange[] {
  if (one === other) return [];
  return Object.keys({ ...one?.entries, ...other?.entries }).flatMap((name) => {
    if (isTraceFile(name, folder)) return [];
    const path = `${folder}/${name}`;
    const both = [one?.entries[name], other?.entries[name]];
    const [before, after] = both.map((each) =>
      each?.kind === 'file' && each.size === undefined ? each.content : undefined,
    );
    const [was, is] = both.map((each) => (each?.kind === 'directory' ? each : undefined));
    return before === after ? below(path, was, is) : [{ path, before, after }];
  });
}
