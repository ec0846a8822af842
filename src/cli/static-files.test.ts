import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, request as httpRequest, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { StaticFiles } from './static-files';

const SCRIPT = 'console.log(1);\n'.repeat(100);
const DECODERS = new Map<string, (body: Buffer) => Buffer>([
  ['br', brotliDecompressSync],
  ['gzip', gunzipSync],
]);
const root = mkdtempSync(join(tmpdir(), 'quorate-static-'));
const site = join(root, 'site');
const files = new StaticFiles(site);
const server = createServer((request, response) => void files.respond(request, response));

/** Not `fetch`, which cannot connect under Wine. */
async function get(path: string, headers: Record<string, string> = {}) {
  const { port } = server.address() as AddressInfo;
  const sent = httpRequest({ host: '127.0.0.1', port, path, headers, agent: false }).end();
  const [response] = (await once(sent, 'response')) as [IncomingMessage];
  const body = await buffer(response);
  const decode = DECODERS.get(response.headers['content-encoding'] ?? '');
  return { status: response.statusCode, headers: response.headers, text: String(decode ? decode(body) : body) };
}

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
  ['identity', undefined],
])('a client that accepts "%s" gets the encoding %s', async (accepted, encoding) => {
  const response = await get('/assets/main.js', { 'accept-encoding': accepted });
  expect(response.headers['content-encoding']).toBe(encoding);
  expect(response.headers['cache-control']).toContain('immutable');
  expect(response.text).toBe(SCRIPT);
});

test('a page is revalidated, and a rebuilt one is served at once', async () => {
  const accepted = { 'accept-encoding': 'gzip' };
  const { headers } = await get('/', accepted);
  expect(headers['cache-control']).toBe('no-cache');
  const conditional = { ...accepted, 'if-none-match': headers.etag ?? '' };
  expect((await get('/', conditional)).status).toBe(304);
  writeFileSync(join(site, 'index.html'), 'the second');
  expect((await get('/', conditional)).text).toBe('the second');
});

test.each(['/..%2fsite.txt', '/..%5csite.txt', '/%00', '/%', '/assets', '/index.html/x', '/missing.js'])(
  '%s is not found',
  async (path) => {
    expect((await get(path)).status).toBe(404);
  },
);
