import { entryOf } from '../../kernel/records';
import { mapList, mapRecord, withFields } from '../../simulation/migration/systems';
import type { Directory } from '../../world/file';
import type { World } from '../../world/world';

/** Of the simulated shells, only bash and targetcli keep their lines from one run to the next. */
const BASH_HISTORY = '.bash_history';
const TARGETCLI = { folder: '.targetcli', history: 'history.txt' };

const isDirectory = (value: object): value is Directory =>
  'entries' in value && 'kind' in value && value.kind === 'directory';

/** The file stays, because a set-up script may remove or edit it. */
function withEmptyFile(directory: Directory, name: string): Directory {
  const file = entryOf(directory.entries, name);
  if (file?.kind !== 'file') return directory;

  return { ...directory, entries: { ...directory.entries, [name]: { ...file, content: '' } } };
}

/** A home can also be on a volume, or in a snapshot or a disk image, so all of the data is searched. */
function withEmptyHistories(value: unknown, key?: string): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return mapList(value, (item) => withEmptyHistories(item));

  const searched = mapRecord(value as Record<string, unknown>, withEmptyHistories);
  if (!isDirectory(searched)) return searched;
  return withEmptyFile(searched, key === TARGETCLI.folder ? TARGETCLI.history : BASH_HISTORY);
}

/** An author's world without the lines that were typed in it, which would tell students how it was broken. */
export function withoutTypedHistory(world: World): World {
  const history = world.history.filter(({ kind }) => kind !== 'command.typed');
  return withFields(withEmptyHistories(world) as World, { history });
}

/** A lab's start without the simulator's own record of its set-up. What real machines would log stays. */
export const withoutSetupTraces = (base: World, prepared: World): World =>
  withoutTypedHistory(withFields(prepared, { history: prepared.history.filter(({ id }) => id < base.sequence) }));
