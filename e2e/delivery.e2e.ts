import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import { extname } from 'node:path';
import { test as base, expect, type Page } from '@playwright/test';
import { unzipSync } from 'fflate';
import { StaticFiles } from '../src/cli/static-files';
import { parseScript } from '../src/simulation/scripts/script';
import { Student } from './student';

const FIRST_LAB_BYTES_MAX = 2_500_000;
const OFFLINE_BYTES_MAX = 18_000_000;

interface TestServer {
  readonly url: string;
  /** Everything that was sent, headers included. */
  bytes(): number;
  /** The paths that were asked for, in order. */
  readonly requests: readonly string[];
  stop(): void;
}

const test = base.extend<{ serve: (listener: RequestListener) => Promise<TestServer> }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern
  serve: async ({}, use) => {
    const server = createServer();
    const sockets: Socket[] = [];
    const requests: string[] = [];
    server.on('request', ({ url = '' }) => requests.push(url));
    const stop = () => void server.close().closeAllConnections();
    await use(async (listener) => {
      server.on('request', listener).on('connection', (socket) => sockets.push(socket));
      await once(server.listen(0, '127.0.0.1'), 'listening');
      const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
      return { url, bytes: () => sockets.reduce((sum, socket) => sum + socket.bytesWritten, 0), requests, stop };
    });
    stop();
  },
});

/** `quorate serve` in the worse case: over plain HTTP browsers accept gzip, but not Brotli. */
function gzipOnly(): RequestListener {
  const files = new StaticFiles('dist');
  return (request, response) => {
    request.headers['accept-encoding'] = 'gzip';
    void files.respond(request, response);
  };
}

const offlineState = (page: Page, state: string) =>
  expect(page.locator('[data-offline]')).toHaveAttribute('data-offline', state, { timeout: 90_000 });

function expectAtMost(what: string, server: TestServer, limit: number): void {
  const bytes = server.bytes();
  writeFileSync(test.info().outputPath('requests.txt'), server.requests.join('\n'));

  console.log(`${what}: ${Math.round(bytes / 1000)} kB of ${limit / 1000} kB`);
  expect(bytes).toBeLessThanOrEqual(limit);
}

test.use({ serviceWorkers: 'allow' });

test.describe('without the offline copy', () => {
  test.use({ serviceWorkers: 'block' });

  // In Korean, whose fonts make it the larger download.
  test('the first lab and its exam stay within their download limit', { tag: '@everyday' }, async ({ page, serve }) => {
    const server = await serve(gzipOnly());
    const student = new Student(page);
    await student.open('ko', { address: `${server.url}#lab=first-cluster` });
    for (const { machine, command } of parseScript(readFileSync('labs/first-cluster/solution.sh', 'utf8'))) {
      await student.focusTerminal(machine);
      await student.type(command, machine);
    }
    await student.waitForGoals();
    await page.getByRole('button', { name: '내 클러스터 테스트' }).click();
    await expect(page.locator('.exam-result')).toHaveAttribute('data-exam', 'passed', { timeout: 60_000 });
    await expect(page.locator('.tiles')).toContainText('만에 복구');
    expectAtMost('first lab', server, FIRST_LAB_BYTES_MAX);
  });
});

test('the offline copy begins with the open lab, resumes, and stays within its limit', async ({ page, serve }) => {
  const respond = gzipOnly();
  let hasOtherLabs = false;
  const server = await serve((request, response) => {
    if (hasOtherLabs || !/world-lab-(?!fence-race)|sqlite/.test(request.url ?? '')) respond(request, response);
    else response.writeHead(503).end();
  });
  const student = new Student(page);
  await student.open('ko', { address: `${server.url}#lab=fence-race` });
  await offlineState(page, 'failed');
  const cached = (url: string) => page.evaluate(async (name) => (await caches.match(name)) !== undefined, url);
  // The page itself is stored once the open lab's files are.
  expect(await cached(server.url)).toBe(true);

  hasOtherLabs = true;
  await page.evaluate(() => dispatchEvent(new Event('online')));
  await offlineState(page, 'ready');
  expect(await new Student(page).about()).toContain('오프라인 사용 가능');
  expectAtMost('offline copy', server, OFFLINE_BYTES_MAX);
});

test('the zip runs in a folder of any web server, and reloads after the server has stopped', async ({
  page,
  serve,
}) => {
  execFileSync(process.execPath, ['tools/run.mjs', 'tools/zip.ts']);
  const files = unzipSync(readFileSync('quorate.zip'));
  const types: Record<string, string> = { '.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css' };
  const server = await serve(({ url = '' }, response) => {
    const name = url.replace('/course/', '').replace(/\/$/, '/index.html');
    // Without the browser's HTTP cache, only the offline copy can answer later.
    const headers = { 'content-type': types[extname(name)] ?? 'text/plain', 'cache-control': 'no-store' };
    response.writeHead(files[name] ? 200 : 404, headers).end(files[name]);
  });
  const student = new Student(page);
  await student.open('en', { address: `${server.url}course/quorate/` });
  await offlineState(page, 'ready');
  server.stop();

  // A lab, a program and a file that this browser has not used yet.
  await page.goto('about:blank');
  await student.open('en', { address: `${server.url}course/quorate/index.html#lab=fence-race` });
  await student.focusTerminal('node1');
  expect(await student.type('pcs status', 'node1')).toContain('Cluster name: duo');
  await student.showWholeText();
  await expect(page.locator('.goal-reason').first()).toBeVisible();
  await offlineState(page, 'ready');
  expect(await student.licenses()).toMatch(/subset of Pretendard.*^react \d/ms);

  await page.goto(`${server.url}course/quorate/index.html#catalogue`);
  await page.getByRole('link', { name: 'Manual' }).click();
  await page.getByRole('article').getByRole('link', { name: '한국어' }).click();
  await expect(page.locator('article[lang="ko"] img').first()).toHaveJSProperty('naturalWidth', 1366);
});

test('a new offline copy takes nothing of the old release from the HTTP cache', async ({ page, serve }) => {
  let release = 'old';
  const worker = readFileSync('tools/build/service-worker.js', 'utf8');
  const server = await serve(({ url }, response) => {
    const build = { version: release, files: ['notes.txt'], labs: {} };
    const [type, body] =
      url === '/service-worker.js'
        ? ['text/javascript', `const BUILD = ${JSON.stringify(build)};\n${worker}`]
        : [url === '/' ? 'text/html' : 'text/plain', release];
    // As GitHub Pages does.
    response.writeHead(200, { 'content-type': type, 'cache-control': 'max-age=600' }).end(body);
  });
  const makeCopy = async () => {
    const { serviceWorker } = navigator;
    const changed = new Promise((resolve) => serviceWorker.addEventListener('controllerchange', resolve));
    await (await serviceWorker.register('service-worker.js')).update();
    await changed;
    await new Promise((resolve) => {
      serviceWorker.onmessage = ({ data }) => data.state === 'ready' && resolve(null);
      serviceWorker.controller?.postMessage({ type: 'download', lab: null });
    });
  };
  await page.goto(server.url);
  await page.evaluate(makeCopy);
  release = 'new';
  await page.evaluate(makeCopy);

  const copied = await page.evaluate(async () => {
    const cache = await caches.open(`quorate-new ${location.href}`);
    return Promise.all(['./', 'notes.txt'].map(async (url) => (await cache.match(url))?.text()));
  });
  expect(copied).toEqual(['new', 'new']);
});
