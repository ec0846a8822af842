// Keeps the page for the time without a network. FILES and VERSION are put in by tools/vite-offline.ts.
const cache = (version) => `quorate-${version}`;

/** Hundreds of files take processors and connections from a terminal: few come at a time, and none while somebody types. */
const AT_ONCE = 4;
const TYPING_MS = 500;
/** Browsers give an installation five minutes. */
const PATIENCE_MS = 120_000;

let typedAt = 0;
self.addEventListener('message', () => {
  typedAt = Date.now();
});

async function keepAll() {
  const files = await caches.open(cache(VERSION));
  const latest = Date.now() + PATIENCE_MS;
  const wanted = [...FILES];
  while (wanted.length > 0) {
    const pause = Math.min(typedAt + TYPING_MS, latest) - Date.now();
    if (pause > 0) await new Promise((resolve) => setTimeout(resolve, pause));
    // The page itself comes last, so that it is never kept without its parts.
    else await files.addAll(wanted.splice(-AT_ONCE));
  }
  await self.skipWaiting();
}

self.addEventListener('install', (event) => event.waitUntil(keepAll()));

self.addEventListener('activate', (event) => {
  // A page that is still open may ask for a part of the version before.
  const outdated = async () => {
    const names = (await caches.keys()).filter((name) => name.startsWith('quorate-'));
    await Promise.all(names.slice(0, -2).map((name) => caches.delete(name)));
    await self.clients.claim();
  };
  event.waitUntil(outdated());
});

self.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET' || new URL(request.url).origin !== self.location.origin) return;
  // The page itself may be newer than what is kept; names of all other files change with what is in them.
  const kept = () => caches.match(request, { ignoreSearch: request.mode === 'navigate', ignoreVary: true });
  event.respondWith(
    request.mode === 'navigate'
      ? fetch(request).catch(async () => (await kept()) ?? Response.error())
      : kept().then((response) => response ?? fetch(request)),
  );
});
