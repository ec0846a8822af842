import type { Page } from '@playwright/test';

/** Every key and text in local storage and in the site's databases, each once. */
export const storedText = (page: Page): Promise<string> =>
  page.evaluate(async () => {
    // Worlds share their parts, so JSON would repeat them many times.
    const seen = new Set<unknown>();
    const visit = (value: unknown): void => {
      if (seen.has(value)) return;

      seen.add(value);
      if (value && typeof value === 'object' && !ArrayBuffer.isView(value)) Object.entries(value).flat().forEach(visit);
    };
    const resultOf = <T>(request: IDBRequest<T>) =>
      new Promise<T>((resolve, reject) => {
        request.onsuccess = () => resolve(request.result);
        request.onerror = () => reject(request.error);
      });

    visit({ ...localStorage });
    for (const { name = '' } of await indexedDB.databases()) {
      const database = await resultOf(indexedDB.open(name));
      for (const store of Array.from(database.objectStoreNames)) {
        const items = database.transaction(store).objectStore(store);
        visit(await Promise.all([resultOf(items.getAllKeys()), resultOf(items.getAll())]));
      }
      database.close();
    }
    return [...seen].filter((value) => typeof value === 'string').join('\n');
  });
