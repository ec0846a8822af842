import type { World } from '../../world/world';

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

export const isVolatileFile = (name: string, folder: string) =>
  name === '.bash_history' || `${folder}/${name}` === '/var/log';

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
