import { gunzipSync } from 'node:zlib';
import type { Page } from '@playwright/test';

/** Every text in a value, also inside JSON and gzip. */
export function textsIn(value: unknown): string[] {
  if (typeof value === 'object' && value !== null) return Object.entries(value).flat().flatMap(textsIn);

  const text = String(value);
  const [, base64] = /^data:[\w/-]*;base64,(.*)$/.exec(text) ?? [];
  if (base64 !== undefined) {
    const bytes = Buffer.from(base64, 'base64');
    return textsIn(String(bytes[0] === 0x1f ? gunzipSync(bytes) : bytes));
  }

  try {
    return /^["[{]/.test(text) ? textsIn(JSON.parse(text)) : [text];
  } catch (error) {
    if (error instanceof SyntaxError) return [text];
    throw error;
  }
}

/** Runs in the page. Bytes become `data:` URLs. */
async function readStorage(): Promise<string> {
  const settled = <Value>(request: IDBRequest<Value>) =>
    new Promise<Value>((resolve, reject) => {
      request.onsuccess = () => resolve(request.result);
      request.onerror = () => reject(request.error);
    });

  const values: unknown[] = [{ ...localStorage }, { ...sessionStorage }, location.href];
  for (const { name = '' } of await indexedDB.databases()) {
    const database = await settled(indexedDB.open(name));
    for (const store of database.objectStoreNames)
      values.push(await settled(database.transaction(store).objectStore(store).getAll()));
    database.close();
  }

  return JSON.stringify(values, (_key, value) => {
    if (value instanceof Map || value instanceof Set) return [...value];
    if (value instanceof Blob) throw new Error('a stored Blob would go unsearched');
    if (!(value instanceof Uint8Array || value instanceof ArrayBuffer)) return value;
    return `data:;base64,${new Uint8Array(value).toBase64()}`;
  });
}

/** Collects what a page gets from the class server's routes, and what it stores. */
export class BrowserContents {
  readonly #bodies: Promise<string>[] = [];

  readonly watch = (page: Page): void => {
    page.context().on('requestfinished', (request) => {
      if (request.url().includes('/api/'))
        this.#bodies.push(
          request
            .response()
            .then((response) => response?.text() ?? '')
            .catch(() => ''),
        );
    });
  };

  async read(page: Page) {
    return {
      received: textsIn(await Promise.all(this.#bodies)).join('\n'),
      stored: textsIn(await page.evaluate(readStorage)).join('\n'),
    };
  }
}
