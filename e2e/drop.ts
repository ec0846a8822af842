import type { Page } from '@playwright/test';

/** Drops a file or folder on the page, as from a file manager. */
export async function drop(page: Page, path: string, at = { x: 600, y: 300 }): Promise<void> {
  const session = await page.context().newCDPSession(page);
  const data = { items: [], files: [path], dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await session.send('Input.dispatchDragEvent', { type, ...at, data });
}
