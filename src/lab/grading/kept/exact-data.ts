/** Compares the shared and the served directories with the start's, exactly: appended text and new files count too. */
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
  readonly kind: 'missing' | 'changed' | 'new';
  readonly path: string;
  readonly machine: string;
}

function* differencesIn(start: World, before: Machine, after: Machine, directory: string): Iterable<Difference> {
  const isServersOwn = (below: string) =>
    below.endsWith(NFS_CLIENT_LIST) || isDatabase(before, directory + below) || isNfsState(start, directory + below);
  const originals = new Map(filesBelow(before, directory, isServersOwn));
  const files = new Map(filesBelow(after, directory, isServersOwn));

  for (const below of new Set([...originals.keys(), ...files.keys()])) {
    const place = { path: directory + below, machine: after.name };
    const old = originals.get(below);
    const file = files.get(below);

    if (!file) yield { ...place, kind: 'missing' };
    else if (old && old.content !== file.content) yield { ...place, kind: 'changed' };
    // `touch` is the usual test of write access, and leaves no data behind.
    else if (!old && (file.content || file.size)) yield { ...place, kind: 'new' };
  }
}

function textOf({ kind, path, machine }: Difference): Translated {
  if (kind === 'missing') return lossText({ path, machine, isMissing: true });

  return kind === 'new'
    ? {
        ko: `${machine}의 서비스 데이터에 요청하지 않은 파일이 남아 있습니다: ${path}.`,
        en: `A file that wasn't asked for was left in the service's data on ${machine}: ${path}.`,
      }
    : {
        ko: `${machine}의 서비스 데이터가 바뀌었습니다: ${path}.`,
        en: `The service's data has changed on ${machine}: ${path}.`,
      };
}

/** An entry `file PATH` allows that file, or those below that directory. */
export function unaskedDataChange(
  start: World,
  world: World,
  mayChange: readonly string[],
  mayAdd: readonly string[],
): Translated | undefined {
  const isAsked = ({ kind, path }: Difference) =>
    (kind === 'new' ? mayAdd : mayChange).some(
      (text) => text.startsWith(FILE) && isUnder(path, text.slice(FILE.length)),
    );

  const differences = dataDirectories(start).flatMap((directory) =>
    copiesOf(start, world, directory)
      // A new node had no copy to keep, and an NFS client only shows the server's.
      .filter(({ before, after }) => peekInode(before, directory) && !volumeAt(after, directory)?.nfs)
      .flatMap(({ before, after }) => [...differencesIn(start, before, after, directory)]),
  );

  const unasked = differences.find((each) => !isAsked(each));
  return unasked && textOf(unasked);
}
