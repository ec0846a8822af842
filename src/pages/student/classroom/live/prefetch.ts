import { create } from 'zustand';

/** Whether files are still missing. */
export const usePrefetching = create<boolean>()(() => false);

/** The build's list of the page's files. */
const FILE_LIST = 'lms-files.json';
const RETRY_MS = 10_000;

/**
 * Plain HTTP allows no service worker, so the page's files go into the browser's HTTP cache instead. Students can then open
 * other labs and run new commands while the server is away.
 */
export async function prefetchPage(): Promise<void> {
  usePrefetching.setState(true);
  try {
    const files: string[] = await (await fetch(FILE_LIST)).json();
    for (const file of files) if (file.startsWith('assets/')) await (await fetch(file, { priority: 'low' })).blob();
    usePrefetching.setState(false);
  } catch {
    setTimeout(prefetchPage, RETRY_MS);
  }
}
