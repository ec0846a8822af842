import { resolveObjectURL } from 'node:buffer';
import { afterEach, expect, test, vi } from 'vitest';
import { TRAILER } from './chunk-format';
import { ChunkLoader } from './chunk-loader';
import { downloads } from './status';

const SITE = 'http://site.test/';
const chunk = (...imports: string[]) =>
  imports.map((specifier) => `import"${specifier}";`).join('') + TRAILER + JSON.stringify(imports);
const FILES: Record<string, string> = {
  'a.js': chunk('./shared.js'),
  'b.js': chunk('./shared.js'),
  'shared.js': chunk(),
};

/** A browser's module map. The first native download of `shared.js` fails. `evaluated` lists the modules that ran. */
function browser(remembersFailures: boolean) {
  const evaluated: string[] = [];
  const loaded = new Set<string>();
  let hasFailed = false;
  const importModule = async (url: string): Promise<void> => {
    if (loaded.has(url)) return;
    if (url === `${SITE}shared.js` && (remembersFailures || !hasFailed)) {
      hasFailed = true;
      throw new TypeError('Failed to fetch');
    }
    const code = (await resolveObjectURL(url)?.text()) ?? (FILES[url.slice(SITE.length)] as string);
    for (const [, specifier] of code.matchAll(/import"(.*?)"/g)) await importModule(new URL(specifier!, url).href);
    loaded.add(url);
    evaluated.push((code.match(/sourceURL=(.*)/)?.[1] ?? url).slice(SITE.length));
  };
  return { evaluated, loader: new ChunkLoader(importModule) };
}

afterEach(() => vi.unstubAllGlobals());

test.each([true, false])('a dependency that failed runs once (browser remembers failures: %s)', async (remembers) => {
  // The first answer ends early, without a network error.
  const fetch = vi.fn(async (url: string) => new Response(FILES[url.slice(SITE.length)]));
  vi.stubGlobal('fetch', fetch.mockResolvedValueOnce(new Response('import"./sha')));
  const states: string[] = [];
  const unsubscribe = downloads.subscribe((state) => states.push(state));
  const { loader, evaluated } = browser(remembers);
  await loader.import(`${SITE}a.js`);
  await loader.import(`${SITE}b.js`);
  unsubscribe();
  expect(evaluated).toEqual(['shared.js', 'a.js', 'b.js']);
  expect(states).toEqual(['offline', 'ok']);
});

test('an exception of the module itself is passed on', async () => {
  vi.stubGlobal('fetch', async () => new Response(chunk()));
  const loader = new ChunkLoader(() => Promise.reject(new RangeError('a bug')));
  await expect(loader.import(`${SITE}a.js`)).rejects.toThrow('a bug');
});
