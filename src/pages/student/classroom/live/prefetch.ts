import { create } from 'zustand';

/**
 * Plain HTTP allows no service worker, and a browser may refuse one anywhere, so the page's files go into the HTTP cache.
 * Students can then run new commands and open other labs while the server is away.
 */

/** `code` is all that an open lab can need, with manual pages and fonts. The `worlds` only start other labs. */
type Part = 'code' | 'worlds';

export const usePrefetch = create<Partial<Record<Part, 'downloading' | 'ready'>>>()(() => ({}));

/** The build's list of the page's files. */
const FILE_LIST = 'lms-files.json';
const START_WORLD = /^assets\/world-.*\.json$/;
const RETRY_MS = 10_000;
/** A connection that has died silently must not stop the download for good. */
const TIMEOUT_MS = 120_000;
/** Of a browser's six connections, the rest stay free for the student's input and commands. */
const CONNECTIONS = 3;

export async function prefetchPage(): Promise<void> {
  await prefetch('code');
  await prefetch('worlds');
}

/** Keeps trying until it has the part. Only the first call downloads it. */
export async function prefetch(part: Part): Promise<void> {
  if (usePrefetch.getState()[part]) return;

  usePrefetch.setState({ [part]: 'downloading' });
  while (!(await tryDownload(part))) await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
  usePrefetch.setState({ [part]: 'ready' });
}

const partOf = (file: string): Part => (START_WORLD.test(file) ? 'worlds' : 'code');

async function tryDownload(part: Part): Promise<boolean> {
  try {
    const files: string[] = await (await request(FILE_LIST)).json();
    const queue = files.filter((file) => file.startsWith('assets/') && partOf(file) === part).values();
    const drain = async () => {
      for (const file of queue) await (await request(file)).arrayBuffer();
    };

    const outcomes = await Promise.allSettled(Array.from({ length: CONNECTIONS }, drain));
    return outcomes.every(({ status }) => status === 'fulfilled');
  } catch {
    return false;
  }
}

async function request(file: string): Promise<Response> {
  const response = await fetch(file, { priority: 'low', signal: AbortSignal.timeout(TIMEOUT_MS) });
  // A proxy's error or a login portal's page is not the file.
  if (!response.ok || response.redirected) throw new Error(`${file} is unavailable`);
  return response;
}
