/*
 * Keeps an offline copy of the student's page. tools/build/offline.ts prepends BUILD: its `version`, its `files`, and for each
 * of the `labs` a string with a 1 at the position of each file that the lab needs.
 *
 * The page sends { type: 'download', lab } until the copy is complete, and { type: 'typing' } while a student types. It
 * receives { state: 'downloading', percent }, { state: 'ready' } or { state: 'failed' }.
 */
const PAGE = self.registration.scope;
/** Several sites may share an origin. */
const CACHE = `quorate-${BUILD.version} ${PAGE}`;
/** Written last. */
const COMPLETE = new URL('offline-copy-complete', PAGE).href;

/** Downloads compete with the terminal for connections and processors: few run at a time, and none while a student types. */
const PARALLEL_DOWNLOADS = 4;
const TYPING_PAUSE_MS = 500;
/** On a network that hangs instead of failing, the offline copy opens after this long. */
const NAVIGATION_TIMEOUT_MS = 4_000;

let typedAt = 0;
let openLab = null;
let downloading = null;

const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

self.addEventListener('install', (event) => event.waitUntil(self.skipWaiting()));
self.addEventListener('activate', (event) => event.waitUntil(self.clients.claim()));

self.addEventListener('message', (event) => {
  if (event.data.type === 'typing') typedAt = Date.now();
  if (event.data.type !== 'download') return;
  openLab = event.data.lab;
  downloading ??= download()
    .then(
      () => report({ state: 'ready' }),
      () => report({ state: 'failed' }),
    )
    .finally(() => {
      downloading = null;
    });
  event.waitUntil(downloading);
});

async function report(status) {
  for (const client of await self.clients.matchAll({ includeUncontrolled: true }))
    if (client.url.startsWith(PAGE)) client.postMessage(status);
}

/** Continues where an interrupted download stopped. */
async function download() {
  const cache = await caches.open(CACHE);
  if (await cache.match(COMPLETE)) return;
  const page = await fetchOk(PAGE);
  const stored = new Set((await cache.keys()).map(({ url }) => url));
  const urls = BUILD.files.map((file) => new URL(file, PAGE).href);
  const missing = new Set([...urls.keys()].filter((index) => !stored.has(urls[index])));
  let hasPage = (await cachedPage()) !== undefined;
  let reported = -1;

  while (missing.size > 0) {
    while (Date.now() < typedAt + TYPING_PAUSE_MS) await sleep(TYPING_PAUSE_MS);
    const percent = Math.floor(100 - (100 * missing.size) / urls.length);
    if (percent !== reported) await report({ state: 'downloading', percent });
    reported = percent;
    const urgent = [...missing].filter((index) => BUILD.labs[openLab]?.[index] === '1');
    // The open lab can now be reloaded offline. But a complete older copy is better than part of this one.
    if (urgent.length === 0 && openLab in BUILD.labs && !hasPage) {
      await cache.put(PAGE, page.clone());
      hasPage = true;
    }
    const batch = (urgent.length > 0 ? urgent : [...missing]).slice(0, PARALLEL_DOWNLOADS);
    await Promise.all(batch.map((index) => store(cache, urls[index])));
    for (const index of batch) missing.delete(index);
  }
  await cache.put(PAGE, page);
  await cache.put(COMPLETE, new Response());
  // The previous copy stays, because a tab that is still open may load its files.
  const older = (await siteCaches()).filter((name) => name !== CACHE);
  await Promise.all(older.slice(1).map((name) => caches.delete(name)));
}

/** An asset's name contains a hash of its content, so one from an older copy needs no download. */
async function store(cache, url) {
  const unchanged = url.startsWith(`${PAGE}assets/`) && (await caches.match(url, { ignoreVary: true }));
  await cache.put(url, unchanged || (await fetchOk(url)));
}

async function fetchOk(url) {
  // The HTTP cache may still hold the last release's version of a file whose name has no hash.
  const response = await fetch(url, { cache: url.startsWith(`${PAGE}assets/`) ? 'default' : 'no-cache' });
  if (!response.ok) throw new Error(`${url}: ${response.status}`);
  // A login portal, or a host's fallback page, must not be kept in place of a file.
  if (url !== PAGE && response.headers.get('content-type')?.startsWith('text/html'))
    throw new Error(`${url} is missing`);
  return response;
}

/** The names of this site's caches, current first and then newest first. Release 0.1.0 put no scope in the name. */
async function siteCaches() {
  const names = (await caches.keys()).filter((name) => name.endsWith(` ${PAGE}`) || /^quorate-\w+$/.test(name));
  return names.reverse().sort((a, b) => Number(b === CACHE) - Number(a === CACHE));
}

async function cachedFile(url) {
  for (const cacheName of await siteCaches()) {
    const response = await caches.match(url, { cacheName, ignoreVary: true });
    if (response) return response;
  }
  return undefined;
}

const cachedPage = () => cachedFile(PAGE);

/** The server's version if it answers, since it may be newer than the copy. */
async function navigate(request) {
  const copy = cachedFile(request.url.replace(/[?#].*/, '').replace(/index\.html$/, ''));
  const online = fetch(request).catch(() => Response.error());
  const early = await Promise.race([online, sleep(NAVIGATION_TIMEOUT_MS)]);
  const works = early && early.type !== 'error' && early.status < 500;
  return works ? early : ((await copy) ?? online);
}

self.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET' || !request.url.startsWith(PAGE)) return;
  if (request.mode === 'navigate') event.respondWith(navigate(request));
  else event.respondWith(cachedFile(request.url).then((response) => response ?? fetch(request)));
});
