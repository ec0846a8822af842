import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  copyFileSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { isDeepStrictEqual } from 'node:util';
import { gunzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { ClassFile, Statement } from '../../../src/classroom/server/class-file';
import { ClassFileError } from '../../../src/classroom/server/class-file-error';
import { openClassFile, readClassFile } from '../../../src/classroom/server/database';
import { FORMAT, upgradeClass } from '../../../src/classroom/server/schema';
import { damagedCopies } from '../../damaged-copies';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-class-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

const pathOf = (name: string) => join(folder, name);
const copy = (from: string, to: string) => copyFileSync(pathOf(from), pathOf(to));
const released = (path: string) => gunzipSync(readFileSync(`test/released/${path}`));
const insert = (key: string): Statement => ['INSERT INTO entries (key, value) VALUES (?, ?)', key, key.repeat(9000)];

function withFile<R>(name: string, use: (file: ClassFile) => R): R {
  const file = openClassFile(pathOf(name));
  try {
    return use(file);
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

const contentsOf = (file: ClassFile) =>
  file
    .all("SELECT name FROM sqlite_schema WHERE type = 'table'")
    .map(({ name }) => [name, file.all(`SELECT * FROM ${name}`)]);

const HALF_A_WRITE =
  "PRAGMA cache_size = 1; BEGIN; UPDATE entries SET key = 'torn', value = hex(zeroblob(500000)) WHERE key = 'a'";

/** Leaves `name` and its log as a server does that is killed now. */
function copyAsCrashed(name: string): void {
  for (const ending of ['', '-wal']) copy(`class.db${ending}`, name + ending);
}

/** Begins a query, and doesn't finish it. */
function slowReader(): DatabaseSync {
  const reader = new DatabaseSync(pathOf('class.db'));
  reader.exec('BEGIN; SELECT * FROM entries');
  return reader;
}

const bytesOf = (...names: string[]) => names.map((name) => readFileSync(pathOf(name)).toString('base64'));

/** Runs SQL in another process, which then waits to be killed. */
async function otherProcess(statements: Record<string, string>) {
  const script = `
    const { DatabaseSync } = require('node:sqlite');
    globalThis.open = Object.entries(${JSON.stringify(statements)}).map(([name, sql]) => {
      const database = new DatabaseSync(name);
      database.exec(sql);
      return database;
    });
    console.log('ready');
    process.stdin.resume();`;
  const child = spawn(process.execPath, ['-e', script], { cwd: folder });
  await once(child.stdout, 'data');
  return { kill: () => child.kill('SIGKILL') && once(child, 'exit') };
}

test('after every write, a copy of the one file has everything, and a failed transaction leaves nothing', () => {
  withFile('class.db', (file) => {
    for (const keys of ['a', 'ab', 'abc']) {
      file.write([insert(keys.slice(-1))]);
      expect(() => file.write([insert('x'), insert('a')])).toThrow('UNIQUE');
      copy('class.db', 'copy.db');
      expect(keysIn('copy.db')).toBe(keys);
    }
  });
  expect(statSync(pathOf('class.db')).mode & 0o077).toBe(process.platform === 'win32' ? 0o066 : 0);
});

test('the checksum follows every kind of write', () => {
  withFile('class.db', (file) =>
    file.write([
      ...['a', 'b', 'c'].map(insert),
      ['REPLACE INTO entries (key, value) VALUES (?, ?)', 'a', 7],
      ["INSERT OR IGNORE INTO entries (key, value) VALUES ('b', '')"],
      ["UPDATE entries SET value = ? WHERE key = 'b'", '한\0\ud800'],
      ["DELETE FROM entries WHERE key = 'c'"],
      ["INSERT INTO results VALUES (NULL, 's', 'l', ?, ?, '5', 't')", 2, new Uint8Array()],
      ["INSERT INTO admissions VALUES ('r', 's')"],
      ['DELETE FROM admissions'],
    ]),
  );

  expect(withFile('class.db', (file) => file.all('SELECT value FROM entries ORDER BY key'))).toEqual([
    { value: '7' },
    { value: '한\0\ufffd' },
  ]);
});

test('a file in use is refused, also through a link, and opens without the half of a write once its server is killed', async () => {
  withFile('class.db', (file) => file.write([insert('a')]));
  symlinkSync('class.db', pathOf('link.db'));
  const server = await otherProcess({
    'class.db-lock': 'BEGIN IMMEDIATE',
    'class.db': `PRAGMA journal_mode = WAL; ${HALF_A_WRITE}`,
  });
  try {
    for (const name of ['class.db', 'link.db']) expect(() => keysIn(name)).toThrow('in use');
    expect(statSync(pathOf('class.db-wal')).size).toBeGreaterThan(500_000);
  } finally {
    await server.kill();
  }

  expect(keysIn('class.db')).toBe('a');
  withFile('class.db', () => expect(() => keysIn('class.db')).toThrow('in use'));
});

test('a reader holds up no write, and a crash meanwhile loses none', () => {
  withFile('class.db', (file) => {
    file.write([insert('a')]);
    const reader = slowReader();
    for (const key of 'bc') file.write([insert(key)]);
    copyAsCrashed('crashed.db');

    expect(reader.prepare('SELECT key FROM entries').all()).toEqual([{ key: 'a' }]);
    reader.exec('COMMIT');
    reader.prepare('VACUUM INTO ?').run(pathOf('backup.db'));
    reader.close();
  });

  expect(['crashed.db', 'backup.db'].map(keysIn)).toEqual(['abc', 'abc']);
  expect(readdirSync(folder).filter((name) => name.startsWith('class'))).toEqual(['class.db', 'class.db-lock']);
  expect(keysIn('class.db')).toBe('abc');
});

// Windows can't replace a file that is open.
test.skipIf(process.platform === 'win32')('a stop leaves the whole class in the file, even during a query', () => {
  const reader = withFile('class.db', (file) => {
    file.write([insert('a')]);
    const begun = slowReader();
    file.write([insert('b')]);
    return begun;
  });
  copy('class.db', 'copy.db');
  expect(keysIn('copy.db')).toBe('ab');

  withFile('class.db', (file) => {
    file.write([insert('c')]);
    reader.close();
    expect(readdirSync(folder)).toContain('class.db-wal');
    file.write([insert('d')]);
  });
  expect(keysIn('class.db')).toBe('abcd');
});

test.each([
  ['a stopped class', 'stopped.db', 'delete'],
  ['a running class', 'running.db', 'delete any'],
])('a copy of %s that is put back after a crash is refused unchanged until the log is deleted', (_, old, advice) => {
  withFile('class.db', (file) => {
    file.write([insert('a')]);
    copy('class.db', 'running.db');
  });
  copy('class.db', 'stopped.db');
  withFile('class.db', (file) => {
    for (const key of 'bc') file.write([insert(key)]);
    copyAsCrashed('crashed.db');
  });
  copy(old, 'crashed.db');
  const before = bytesOf(old, 'crashed.db-wal');

  expect(() => keysIn('crashed.db')).toThrow(`${advice} ${pathOf('crashed.db-wal')}`);
  expect(bytesOf('crashed.db', 'crashed.db-wal')).toEqual(before);

  rmSync(pathOf('crashed.db-wal'));
  expect(keysIn('crashed.db')).toBe('a');
});

test('a journal is not rolled into a copy that was put back', async () => {
  withFile('class.db', (file) => file.write([insert('a')]));
  copy('class.db', 'old.db');
  withFile('class.db', (file) => file.write([insert('b')]));
  await (await otherProcess({ 'class.db': HALF_A_WRITE })).kill();
  copy('old.db', 'class.db');

  expect(() => keysIn('class.db')).toThrow(`delete ${pathOf('class.db-journal')}`);
  expect(bytesOf('class.db')).toEqual(bytesOf('old.db'));
});

test('the recovery file of a killed 1.x server does not replace a copy that was put back', () => {
  writeFileSync(pathOf('class.db'), released('1.2.0/class.db.gz'));
  writeFileSync(pathOf('class.db-recovery'), released('1.3.0/class.db.gz'));
  const before = bytesOf('class.db', 'class.db-recovery');

  expect(() => keysIn('class.db')).toThrow(`delete ${pathOf('class.db-recovery')}`);
  expect(bytesOf('class.db', 'class.db-recovery')).toEqual(before);
});

test('reading a class changes no file, whether its server stopped, crashed or was running', () => {
  withFile('class.db', (file) => {
    const reader = slowReader();
    file.write([insert('a')]);
    copyAsCrashed('crashed.db');
    reader.close();
    file.write([insert('b')]);
    copy('class.db', 'running.db');
  });
  const names = readdirSync(folder);
  const before = bytesOf(...names);

  const counts = ['class.db', 'crashed.db', 'running.db'].map((name) => {
    const file = readClassFile(pathOf(name));
    const { length } = file.all('SELECT key FROM entries');
    expect(() => file.write([insert('x')])).toThrow();
    file.close();
    return length;
  });

  expect(counts).toEqual([2, 1, 2]);
  expect(bytesOf(...names)).toEqual(before);
  // SQLite can't read a log without this index of it.
  expect(readdirSync(folder).filter((name) => !names.includes(name))).toEqual(['crashed.db-shm']);
});

test.each([
  ['an empty file', () => Buffer.of(), 'is empty', '비어 있습니다'],
  ['a file without its last 100 bytes', () => released('1.3.0/class.db.gz').subarray(0, -100), 'incomplete', '잘렸'],
  ['a file without its last page', () => released('1.3.0/class.db.gz').subarray(0, -4096), 'incomplete', '잘렸'],
  ['a part of a header', () => released('1.3.0/class.db.gz').subarray(0, 9), 'incomplete', '잘렸'],
  ['another kind of file', () => Buffer.from('title: My course\n'), 'is not a class file', '수업 파일이 아니'],
])('%s is refused unchanged', (_, make, en, ko) => {
  const bytes = make();
  writeFileSync(pathOf('class.db'), bytes);

  expect(() => openClassFile(pathOf('class.db'))).toThrow(en);
  expect(() => openClassFile(pathOf('class.db'), 'ko')).toThrow(ko);
  expect(readFileSync(pathOf('class.db')).equals(bytes)).toBe(true);
});

test('a newer format is refused', () => {
  withFile('class.db', (file) => file.write([[`PRAGMA user_version = ${FORMAT + 1}`]]));

  expect(() => keysIn('class.db')).toThrow('needs a newer release');
});

test('of 1,000 flipped bits and truncations, none opens with changed contents, and no refused file is changed', () => {
  writeFileSync(pathOf('class.db'), released('1.0.0/class.db.gz'));
  const sound = withFile('class.db', (file) => {
    upgradeClass(file);
    file.write([...'abcdefgh'].map(insert));
    return contentsOf(file);
  });

  const faults = [...damagedCopies(readFileSync(pathOf('class.db')), 1_000)].filter(({ copy: bytes }) => {
    writeFileSync(pathOf('damaged.db'), bytes);
    try {
      return !isDeepStrictEqual(withFile('damaged.db', contentsOf), sound);
    } catch (error) {
      if (!(error instanceof ClassFileError)) throw error;
      return !readFileSync(pathOf('damaged.db')).equals(bytes);
    }
  });
  expect(faults.map(({ damage }) => damage)).toEqual([]);
}, 120_000);

test('a file that was changed by hand opens once its checksum is deleted, and then gets a new one', () => {
  const byHand = (sql: string) => {
    const database = new DatabaseSync(pathOf('class.db'));
    database.exec(sql);
    database.close();
  };
  withFile('class.db', (file) => file.write([insert('a')]));
  byHand("UPDATE entries SET key = 'b'");
  expect(() => keysIn('class.db')).toThrow('damaged');

  byHand('DELETE FROM checksum; VACUUM');
  withFile('class.db', (file) => file.write([insert('c')]));
  expect(keysIn('class.db')).toBe('bc');

  byHand("UPDATE entries SET value = ''");
  expect(() => keysIn('class.db')).toThrow('damaged');
});

const RELEASED = readdirSync('test/released', { recursive: true, encoding: 'utf8' }).filter((path) =>
  /(?<!killed-class)\.db\.gz$/.test(path),
);

test.each(RELEASED)('%s opens, and opens again with the same results once it has been served', (path) => {
  writeFileSync(pathOf('class.db'), released(path));
  const resultsOf = (file: ClassFile) => file.all('SELECT number, student, text FROM results');
  const results = withFile('class.db', resultsOf);

  withFile('class.db', upgradeClass);

  expect(results.length).toBeGreaterThan(0);
  expect(withFile('class.db', resultsOf)).toEqual(results);
});

test('the torn file of a killed 1.x server is refused, unless its recovery file is beside it', () => {
  withFile('class.db', (file) => file.write([insert('a')]));
  copy('class.db', 'torn.db');
  truncateSync(pathOf('torn.db'), 8192);
  expect(() => keysIn('torn.db')).toThrow('damaged or incomplete');

  copy('class.db', 'torn.db-recovery');
  expect(keysIn('torn.db')).toBe('a');
});

test('the file of a killed 0.12 server is refused without its log, and takes the log in', () => {
  const killed = (name: string) => released(`0.12.2/killed-${name}.gz`);
  writeFileSync(pathOf('class.db'), killed('class.db'));
  expect(() => keysIn('class.db')).toThrow('lacks its log');
  expect(readFileSync(pathOf('class.db'))).toEqual(killed('class.db'));

  writeFileSync(pathOf('class.db-wal'), killed('class.db-wal'));
  withFile('class.db', () => copy('class.db', 'copy.db'));
  expect(withFile('copy.db', (file) => file.all('SELECT name FROM students'))).toEqual([{ name: 'Ann' }]);
});
