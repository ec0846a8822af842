import { IMPORT_FUNCTION, TRAILER } from './chunk-format';
import { fetchFile, reportIfSlow } from './download';

interface Chunk {
  readonly code: string;
  /** Specifiers of its static imports. */
  readonly imports: readonly string[];
}

/** Native imports of a chunk that is known to be reachable, before it is loaded from a copy instead. */
const NATIVE_ATTEMPTS = 2;

/**
 * Imports chunks, and waits for the network instead of failing.
 *
 * Repeating a failed `import()` is not enough: Chromium remembers a failed module for the life of the page or worker,
 * and every module that imports it fails too. Such a chunk is downloaded as text and imported from a blob URL, and so
 * is every later chunk that depends on it, with its imports pointed at the copies. Each module still exists once.
 */
export class ChunkLoader {
  readonly #importModule: (url: string) => Promise<unknown>;
  /** For each chunk that was examined after a failure, the URL to import it from: its own, or that of a copy. */
  readonly #locations = new Map<string, Promise<string>>();
  /** Chunks that the browser has loaded, with all their dependencies, from their own URLs. */
  readonly #loaded = new Set<string>();
  #hasFailed = false;

  constructor(importModule: (url: string) => Promise<unknown>) {
    this.#importModule = importModule;
  }

  /** Rejects only if the module itself throws. */
  async import(url: string): Promise<unknown> {
    if (this.#loaded.has(url)) return this.#importModule(url);
    // After a failure a native import could bring a second instance of a chunk that has been copied.
    if (!this.#hasFailed && (await this.#importNatively(url))) return this.#importModule(url);
    this.#hasFailed = true;
    return this.#importModule(await this.#locate(url));
  }

  /** Browsers report a failed download like an exception of the module. A real exception recurs in the copy. */
  async #importNatively(url: string): Promise<boolean> {
    try {
      await reportIfSlow(this.#importModule(url));
      this.#loaded.add(url);
      return true;
    } catch {
      return false;
    }
  }

  #locate(url: string): Promise<string> {
    if (this.#loaded.has(url)) return Promise.resolve(url);
    const location = this.#locations.get(url) ?? this.#recover(url);
    this.#locations.set(url, location);
    return location;
  }

  async #recover(url: string): Promise<string> {
    for (let attempt = 1; ; attempt++) {
      const { code, imports } = await fetchFile(url, readChunk);
      const originals = imports.map((specifier) => new URL(specifier, url).href);
      const locations = await Promise.all(originals.map((original) => this.#locate(original)));
      const needsCopies = locations.some((location, index) => location !== originals[index]);
      if (!needsCopies && (await this.#importNatively(url))) return url;
      if (needsCopies || attempt === NATIVE_ATTEMPTS) return copyOf(url, { code, imports }, locations);
    }
  }
}

/** Resolves once a chunk and all its dependencies can be downloaded, which also replaces bad answers in the HTTP cache. */
export async function awaitChunk(url: string): Promise<void> {
  const { imports } = await fetchFile(url, readChunk);
  await Promise.all(imports.map((specifier) => awaitChunk(new URL(specifier, url).href)));
}

/** Throws for a truncated file, which has no trailer. */
async function readChunk(body: Blob): Promise<Chunk> {
  const text = await body.text();
  const end = text.lastIndexOf(TRAILER);
  if (end < 0) throw new Error('the chunk is incomplete');
  return { code: text.slice(0, end), imports: JSON.parse(text.slice(end + TRAILER.length)) };
}

/** A blob URL has no folder, so the copy gets absolute imports and is told its original address. */
function copyOf(url: string, { code, imports }: Chunk, locations: readonly string[]): string {
  const linked = code.replace(/\b(from|import)\s*"(\.[^"]+)"/g, (statement, keyword, specifier) => {
    const location = locations[imports.indexOf(specifier)];
    return location ? `${keyword}"${location}"` : statement;
  });
  const source = `import.meta.url=${JSON.stringify(url)};${linked}\n//# sourceURL=${url}`;
  return URL.createObjectURL(new Blob([source], { type: 'text/javascript' }));
}

/** Provides the function that the build calls in place of `import()`. */
export function installChunkLoader(): void {
  const loader = new ChunkLoader((url) => import(/* @vite-ignore */ url));
  Object.assign(globalThis, {
    [IMPORT_FUNCTION]: (specifier: string, base: string) => loader.import(new URL(specifier, base).href),
  });
}
