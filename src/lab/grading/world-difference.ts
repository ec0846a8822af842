import { entryOf } from '../../kernel/records';
import { peekInode } from '../../machine/files';
import type { World } from '../../world/world';

/** Fields that even read-only commands change. */
const VOLATILE_FIELDS = new Set([
  'log',
  'logins',
  'processes',
  'pid',
  // A copy starts daemons such as watchdog again, with the next free number.
  'mainPid',
  'nextPid',
  'nextJob',
  'jobResults',
  'sudoTimestamps',
  'unsynced',
  'glocks',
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

/** Logs grow by themselves, but a command that names one may create it, write to it or change who can. */
function namedLogs({ machines }: World, names: readonly string[], command: string): unknown[] {
  return [...command.matchAll(/(>\s*)?(\/var\/log\/[\w./-]+)/g)].flatMap(([, redirection, path = '']) =>
    names.map((name) => {
      const machine = entryOf(machines, name);
      const inode = machine && peekInode(machine, path);
      return inode && (redirection ? inode : [inode.mode, inode.uid, inode.gid, inode.label]);
    }),
  );
}

/** Whether two worlds differ by more than the side effects of read-only commands. `command` led to one of them. */
export function worldsDiffer(one: World, other: World, command = ''): boolean {
  const names = Object.keys(one.machines);
  const partsOf = (world: World) => [world.machines, world.networks, world.lab, namedLogs(world, names, command)];
  return differs(partsOf(one), partsOf(other));
}
