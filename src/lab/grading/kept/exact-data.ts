/** Compares the shared and the served files with the start's. Appended text counts too, but a new file takes nothing away. */
import { filesBelow } from '../../../machine/file-tree';
import { peekInode, volumeAt } from '../../../machine/files';
import { isUnder } from '../../../storage/mounts';
import type { Translated } from '../../../text/translated';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import { copiesOf, isDatabase, isNfsState, lossText } from './files';
import { dataDirectories } from './guarded-data';

const FILE = 'file ';
/** The exportfs agent keeps this in the directory that it exports. */
const NFS_CLIENT_LIST = '/.rmtab';

interface Difference {
  readonly kind: 'missing' | 'changed';
  readonly path: string;
  readonly machine: string;
}

function* differencesIn(start: World, before: Machine, after: Machine, directory: string): Iterable<Difference> {
  const isServersOwn = (below: string) =>
    below.endsWith(NFS_CLIENT_LIST) || isDatabase(before, directory + below) || isNfsState(start, directory + below);
  const originals = new Map(filesBelow(before, directory, isServersOwn));
  const files = new Map(filesBelow(after, directory, isServersOwn));

  for (const [below, old] of originals) {
    const place = { path: directory + below, machine: after.name };
    const file = files.get(below);

    if (!file) yield { ...place, kind: 'missing' };
    else if (old.content !== file.content) yield { ...place, kind: 'changed' };
  }
}

function textOf({ kind, path, machine }: Difference): Translated {
  if (kind === 'missing') return lossText({ path, machine, isMissing: true });

  return {
    ko: `${machine}의 서비스 데이터가 바뀌었습니다: ${path}.`,
    en: `The service's data has changed on ${machine}: ${path}.`,
  };
}

/** An entry `file PATH` allows that file, or those below that directory. */
export function unaskedDataChange(start: World, world: World, mayChange: readonly string[]): Translated | undefined {
  const isAsked = ({ path }: Difference) =>
    mayChange.some((text) => text.startsWith(FILE) && isUnder(path, text.slice(FILE.length)));

  const differences = dataDirectories(start).flatMap((directory) =>
    copiesOf(start, world, directory)
      // A new node had no copy to keep, and an NFS client only shows the server's.
      .filter(({ before, after }) => peekInode(before, directory) && !volumeAt(after, directory)?.nfs)
      .flatMap(({ before, after }) => [...differencesIn(start, before, after, directory)]),
  );

  const unasked = differences.find((each) => !isAsked(each));
  return unasked && textOf(unasked);
}
