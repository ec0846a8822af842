import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { classClient } from '../live/client';
import { openClassFile } from './database';
import { classRoutes } from './routes';
import { upgradeClass } from './schema';
import { ClassStore } from './store';

test('a class of 0.12 keeps its students, results, work and clusters', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-class-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const name of ['class.db', 'class.db-wal'])
    writeFileSync(join(folder, name), gunzipSync(readFileSync(`test/released/0.12.2/killed-${name}.gz`)));
  const file = openClassFile(join(folder, 'class.db'));
  onTestFinished(() => file.close());

  const store = new ClassStore(file);
  const ann = store.members()[0]!;
  store.addResult(ann.id, 'a', 'earlier', 2);
  file.write([
    ["REPLACE INTO files VALUES (?, 'work', 7, ?)", ann.id, Uint8Array.of(0, 255)],
    ["REPLACE INTO files VALUES (?, 'cluster', 7, ?)", ann.id, Buffer.from('QR1.a.Q')],
  ]);
  const results = store.resultsAfter(0);
  upgradeClass(file);
  upgradeClass(file);

  const routes = classRoutes(store, () => []);
  const as = (code: string) => classClient('http://127.0.0.1/', code, async (request) => routes.fetch(request));
  const work = (await as(ann.code).record()).parts.find(({ kind }) => kind === 'work')!;
  expect(await as(ann.code).part(work.version)).toEqual(Uint8Array.of(0, 255));
  expect(await as(store.secret).cluster(ann.id)).toBe('QR1.a.Q');
  expect(await as(store.secret).results(0)).toEqual(results);
});

test('a class of 1.2.0 keeps every row, and 1.2.0 refuses it once it has been served, as it does a new one', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-class-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'class.db'), gunzipSync(readFileSync('test/released/1.2.0/class.db.gz')));
  const file = openClassFile(join(folder, 'class.db'));
  onTestFinished(() => file.close());
  const created = openClassFile(join(folder, 'new.db'));
  onTestFinished(() => created.close());

  const formatOf = (database: typeof file) => Number(database.all('PRAGMA user_version')[0]?.user_version);
  const contents = () =>
    file
      .all("SELECT name FROM sqlite_schema WHERE type = 'table' AND name != 'checksum'")
      .map(({ name }) => file.all(`SELECT * FROM ${name}`));
  const released = { format: formatOf(file), contents: contents() };
  upgradeClass(file);

  expect(contents()).toEqual(released.contents);
  expect(formatOf(file)).toBeGreaterThan(released.format);
  expect(formatOf(created)).toBe(formatOf(file));
});
