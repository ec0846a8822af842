import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { StaticFiles } from './static-files';

const SCRIPT = 'console.log(1);\n'.repeat(100);
const root = mkdtempSync(join(tmpdir(), 'quorate-static-'));
const site = join(root, 'site');
const files = new StaticFiles(site);
const server = createServer((request, response) => void files.respond(request, response));

const get = (path: string, headers: Record<string, string> = {}) =>
  fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`, { headers });

beforeAll(async () => {
  mkdirSync(join(site, 'assets'), { recursive: true });
  writeFileSync(join(site, 'index.html'), 'first');
  writeFileSync(join(site, 'assets/main.js'), SCRIPT);
  writeFileSync(join(root, 'site.txt'), 'outside');
  await files.precompress();
  await once(server.listen(0, '127.0.0.1'), 'listening');
});

afterAll(() => {
  server.close();
  rmSync(root, { recursive: true });
});

test.each([
  ['gzip, deflate, br', 'br'],
  ['gzip, deflate', 'gzip'],
  ['br;q=0, gzip;q=0.5', 'gzip'],
  ['identity', null],
])('a client that accepts "%s" gets the encoding %s', async (accepted, encoding) => {
  const response = await get('/assets/main.js', { 'accept-encoding': accepted });
  expect(response.headers.get('content-encoding')).toBe(encoding);
  expect(response.headers.get('cache-control')).toContain('immutable');
  expect(await response.text()).toBe(SCRIPT);
});

test('a page is revalidated, and a rebuilt one is served at once', async () => {
  const { headers } = await get('/');
  expect(headers.get('cache-control')).toBe('no-cache');
  const conditional = { 'if-none-match': headers.get('etag') ?? '' };
  expect((await get('/', conditional)).status).toBe(304);
  writeFileSync(join(site, 'index.html'), 'the second');
  expect(await (await get('/', conditional)).text()).toBe('the second');
});

test.each(['/..%2fsite.txt', '/%00', '/%', '/assets', '/index.html/x', '/missing.js'])(
  '%s is not found',
  async (path) => {
    expect((await get(path)).status).toBe(404);
  },
);
