import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { AtomicDatabase, Statement } from './atomic-database';
import { openClassFile } from './database';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-class-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

const pathOf = (name: string) => join(folder, name);
const copy = (from: string, to: string) => copyFileSync(pathOf(from), pathOf(to));
const insert = (key: string): Statement => ['INSERT INTO entries (key, value) VALUES (?, ?)', key, key.repeat(9000)];

async function withFile<R>(name: string, use: (file: AtomicDatabase) => R): Promise<R> {
  const file = await openClassFile(pathOf(name));
  try {
    return await use(file);
  } finally {
    file.close();
  }
}

const keysIn = (name: string) =>
  withFile(name, (file) =>
    file
      .all('SELECT key FROM entries ORDER BY version')
      .map(({ key }) => key)
      .join(''),
  );

test('after every write, a copy of the one file has everything', async () => {
  await withFile('class.db', async (file) => {
    for (const keys of ['a', 'ab', 'abc']) {
      file.write([insert(keys.slice(-1))]);
      copy('class.db', 'copy.db');
      expect(await keysIn('copy.db')).toBe(keys);
    }
  });
  expect(readdirSync(folder).sort()).toEqual(['class.db', 'copy.db']);
});

test('a failed transaction, a deleted spare and a refused exchange lose and repeat nothing', async () => {
  await withFile('class.db', (file) => {
    file.write([insert('a')]);
    expect(() => file.write([insert('x'), insert('a')])).toThrow('UNIQUE');
    file.write([insert('b')]);

    rmSync(pathOf('class.db-spare'));
    file.write([insert('c')]);

    mkdirSync(pathOf('class.db-previous'));
    file.write([insert('d')]);
    copy('class.db', 'in-place.db');
    rmSync(pathOf('class.db-previous'), { recursive: true });
    file.write([insert('e')]);
    file.write([insert('f')]);
  });
  expect([await keysIn('in-place.db'), await keysIn('class.db')]).toEqual(['abcd', 'abcdef']);
});

test('a torn file is refused, unless its recovery file is beside it', async () => {
  await withFile('class.db', (file) => file.write([insert('a')]));
  copy('class.db', 'torn.db');
  truncateSync(pathOf('torn.db'), 8192);
  await expect(keysIn('torn.db')).rejects.toThrow('damaged or incomplete');

  copy('class.db', 'torn.db-recovery');
  expect(await keysIn('torn.db')).toBe('a');
});

test('the file of a killed 0.12 server is refused without its log, and takes the log in', async () => {
  const killed = (name: string) => gunzipSync(readFileSync(`test/released/0.12.2/killed-${name}.gz`));
  writeFileSync(pathOf('class.db'), killed('class.db'));
  await expect(keysIn('class.db')).rejects.toThrow('lacks its log');
  expect(readFileSync(pathOf('class.db'))).toEqual(killed('class.db'));

  writeFileSync(pathOf('class.db-wal'), killed('class.db-wal'));
  await withFile('class.db', () => copy('class.db', 'copy.db'));
  expect(await withFile('copy.db', (file) => file.all('SELECT name FROM students'))).toEqual([{ name: 'Ann' }]);
});
