import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { produce } from '../kernel/draft';
import { plain } from '../kernel/plain';
import { entryOf, setEntry } from '../kernel/records';
import type { Directory, Inode } from '../world/file';
import type { Machine } from '../world/machine';
import { lookup, peekInode } from './files';

const owned = { mode: 0o755, uid: 0, gid: 0, mtime: 0 };
const file = (content: string, link?: string): Inode => ({ kind: 'file', content, link, ...owned });
const directory = (entries: Directory['entries']): Directory => ({ kind: 'directory', entries, ...owned });

const machine = {
  root: directory({
    a: directory({ a: directory({ c: file('deep') }), b: file('', '1'), c: file('plain') }),
    b: directory({ a: directory({ c: file('covered') }) }),
    c: { kind: 'symlink', target: 'a', ...owned },
  }),
  links: { 1: file('shared', '1') },
  mounts: [{ target: '/b/a', volume: null, path: '/a' }],
} as unknown as Machine;

const NAMES = ['a', 'b', 'c', '..', '', 'constructor'];
const PATHS = NAMES.flatMap((a) => [
  `/${a}`,
  ...NAMES.flatMap((b) => [`/${a}/${b}`, ...NAMES.map((c) => `/${a}/${b}/${c}`)]),
]);

test('a peek finds what a lookup finds, whatever the transaction has changed', async () => {
  const name = fc.constantFrom('a', 'b', 'c');
  const change = fc.tuple(
    fc.constantFrom('/', '/a', '/b', '/a/a'),
    name,
    name,
    fc.constantFrom('add', 'touch', 'move'),
  );
  await fc.assert(
    fc.property(fc.array(change), (changes) => {
      produce(machine, (draft) => {
        for (const [path, from, to, action] of changes) {
          const parent = lookup(draft, path);
          if (parent?.kind !== 'directory') continue;
          const entry = entryOf(parent.entries, from);
          if (!entry || action === 'add') setEntry(parent.entries, to, directory({ c: file('new') }));
          else if (action === 'touch') entry.mtime++;
          else {
            delete parent.entries[from];
            setEntry(parent.entries, to, entry);
          }
        }
        const snapshot = plain(draft);
        expect(PATHS.map((path) => plain(peekInode(draft, path)))).toEqual(PATHS.map((path) => lookup(snapshot, path)));
      });
    }),
    { seed: 1 },
  );
});
