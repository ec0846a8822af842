import { expect, test } from 'vitest';
import { produce } from '../kernel/draft';
import { plain } from '../kernel/plain';
import { writeFile } from '../machine/files';
import { makeMachine } from '../machine/image';
import { setMountTable } from './mounts';
import { spaceLeft } from './space';

test('the free space in a transaction is that of an uncached copy, after every write', () => {
  let machine = makeMachine({ name: 'node1', nics: [], time: 0 });
  setMountTable(machine, [{ source: 'tmpfs', target: '/', type: 'tmpfs', options: 'size=9000000k' }], 0);

  const seen = new Set<number | null>();
  for (const path of ['/root/a', '/var/new/b', '/root/a'])
    machine = produce(machine, (draft) => {
      for (const size of [5000, 9000]) {
        writeFile(draft, path, 'x'.repeat(size), { time: 0, append: true, makeParents: true });
        expect(spaceLeft(draft, '/')).toBe(spaceLeft(structuredClone(plain(draft)), '/'));
        seen.add(spaceLeft(draft, '/'));
      }
    });
  expect(seen.size).toBe(6);
});
