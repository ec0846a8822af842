const TIMEOUT_MS = 10_000;

/** The names of a page's scripts contain a hash of everything that they load, so they identify the build. */
function scriptsOf(page: Document): string[] {
  return [...page.querySelectorAll('script[type="module"][src]')].map((script) => script.getAttribute('src') ?? '');
}

const applicationOf = (page: Document) => page.querySelector('meta[name="application-name"]')?.getAttribute('content');

/** Whether the server now has another build of this page. False if that cannot be found out. */
export async function isOutdated(): Promise<boolean> {
  const url = new URL(location.href);
  // The service worker must not answer with the copy that it keeps.
  url.searchParams.set('version-check', String(Date.now()));
  const html = await fetch(url, { cache: 'no-store', signal: AbortSignal.timeout(TIMEOUT_MS) })
    .then((response) => (response.ok ? response.text() : ''))
    .catch(() => '');
  const served = new DOMParser().parseFromString(html, 'text/html');
  const running = scriptsOf(document);
  // A login portal also answers with a page.
  return applicationOf(served) === 'Quorate' && scriptsOf(served).some((script) => !running.includes(script));
}
