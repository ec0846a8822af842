import { memoize } from '../../kernel/memoize';
import { type Changes, withChanges } from '../../lab/format/changes';
import { existedIn } from '../edition';
import { parseTaskCode, TASK_EDITION } from './code';
import type { Kind } from './kind';
import { drawTask, type Task } from './task';

/** They aren't validated here, where a student waits: a test reads each like an instructor's file. */
const FILES = import.meta.glob<Omit<Kind, 'id'>>('../../../content/drills/tasks/*.yaml', {
  query: '?data',
  import: 'default',
  eager: true,
});

/** A kind's id is the name of its file. */
export const kindIdOf = (file: string): string => file.replace(/^.*[/\\]|\.ya?ml$/g, '');

const KIND_LIST: readonly Kind[] = Object.entries(FILES).map(([path, kind]) => ({ ...kind, id: kindIdOf(path) }));

const RELEASED = Object.values(
  import.meta.glob<{ edition: number; changes: Changes }[]>('../../../content/drills/released-tasks.yaml', {
    query: '?data',
    import: 'default',
    eager: true,
  }),
).flat();

const kindsOf = memoize((edition: string) =>
  RELEASED.filter((entry) => entry.edition >= Number(edition))
    .reduce((kinds, { changes }) => withChanges(kinds, changes), KIND_LIST)
    .filter((kind) => existedIn(Number(edition), kind)),
);

/** The kinds that come with Quorate, as of an edition. */
export const builtInKinds = (edition = TASK_EDITION): Kind[] => [...kindsOf(String(edition))];

export function taskOfCode(code: string): Task | undefined {
  const named = parseTaskCode(code);
  if (!named) return undefined;

  const kind = builtInKinds(named.edition).find(({ id }) => id === named.kind);
  return kind && drawTask(kind, named.seed);
}
