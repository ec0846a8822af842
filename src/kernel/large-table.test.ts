import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { produce } from './draft';
import { hasLazyEntries, sumOfEntries } from './large-table';
import { plain } from './plain';
import { entryOf, setEntry } from './records';

interface Folder {
  entries: Record<string, { size: number }>;
  mtime: number;
}

const start = (): { folder: Folder } => ({
  folder: { entries: Object.fromEntries(Array.from({ length: 500 }, (_, size) => [`f${size}`, { size }])), mtime: 0 },
});

const names = fc.constantFrom('f0', 'f1', 'f499', 'new', '7', 'entries', '__proto__', 'constructor');
const actions = fc.constantFrom('set', 'set', 'delete', 'delete', 'grow', 'grow', 'touch', 'fill', 'spread', 'list');

function apply(tree: { folder: Folder }, action: string, name: string): void {
  const { folder } = tree;
  const entry = entryOf(folder.entries, name);

  if (action === 'set') setEntry(folder.entries, name, { size: 3 });
  if (action === 'delete') delete folder.entries[name];
  if (action === 'grow' && entry) entry.size++;
  if (action === 'touch') folder.mtime++;
  if (action === 'fill') for (let size = 0; size < 150; size++) setEntry(folder.entries, name + size, { size });
  if (action === 'spread') tree.folder = { ...folder };
  if (action === 'list') folder.mtime = Object.keys(folder.entries).indexOf(name);
}

test('every version of a large table is the plain object that the same changes give', async () => {
  const transactions = fc.array(fc.array(fc.tuple(actions, names), { maxLength: 3 }), { minLength: 4 });
  const property = fc.property(transactions, (all) => {
    const model = start();
    const sums = new WeakMap<object, number>();
    let tree = start();

    const versions = all.map((changes) => {
      for (const [action, name] of changes) apply(model, action, name);
      tree = produce(tree, (draft) => {
        for (const [action, name] of changes) apply(draft, action, name);
        expect(JSON.stringify(structuredClone(plain(draft)))).toBe(JSON.stringify(model));
      });

      const total = Object.values(model.folder.entries).reduce((sum, { size }) => sum + size, 0);
      expect(sumOfEntries(tree.folder, ({ size }) => size, sums)).toBe(total);
      return { tree, expected: JSON.stringify(model) };
    });

    for (const version of versions) expect(JSON.stringify(structuredClone(version.tree))).toBe(version.expected);
  });
  await fc.assert(property, { seed: 1, numRuns: 40 });
});

test('a change to a large table does not copy it', () => {
  expect(hasLazyEntries(produce(start(), (draft) => apply(draft, 'set', 'new')).folder)).toBe(true);
});
