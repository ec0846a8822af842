import { downloads } from './status';

const FIRST_RETRY_MS = 250;
const LAST_RETRY_MS = 3_000;
/** A download that takes longer is reported as slow. */
const SLOW_MS = 10_000;
/** An attempt that receives nothing for this long is abandoned. */
const SILENCE_MS = 30_000;

/** Resolves when the next attempt is due. `attempt` counts from 0. */
export function backOff(attempt: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, Math.min(FIRST_RETRY_MS * 2 ** attempt, LAST_RETRY_MS)));
}

/** Reports `pending` as slow if it takes long. */
export async function reportIfSlow<T>(pending: Promise<T>): Promise<T> {
  const timer = setTimeout(() => downloads.report(pending, 'slow'), SLOW_MS);
  try {
    return await pending;
  } finally {
    clearTimeout(timer);
    downloads.report(pending, 'ok');
  }
}

/**
 * Downloads a file of this build, retrying until it arrives whole. `read` converts the body, and throws if it is not
 * the file, such as a truncated one. Rejects only when `signal` aborts.
 */
export async function fetchFile<T>(
  url: string,
  read: (body: Blob) => T | Promise<T>,
  signal?: AbortSignal,
): Promise<T> {
  const source = {};
  try {
    for (let attempt = 0; ; attempt++) {
      try {
        // The HTTP cache may hold the bad answer, so retries bypass and replace it.
        const body = await reportIfSlow(fetchBody(url, attempt === 0 ? 'default' : 'reload', signal));
        if (typeof body !== 'string') return await read(body);
        downloads.report(source, body);
      } catch {
        signal?.throwIfAborted();
        downloads.report(source, 'offline');
      }
      await backOff(attempt);
    }
  } finally {
    downloads.report(source, 'ok');
  }
}

async function fetchBody(
  url: string,
  cache: RequestCache,
  signal?: AbortSignal,
): Promise<Blob | 'missing' | 'offline'> {
  const controller = new AbortController();
  const abort = () => controller.abort();
  signal?.throwIfAborted();
  signal?.addEventListener('abort', abort);
  let watchdog = setTimeout(abort, SILENCE_MS);
  try {
    const response = await fetch(url, { cache, signal: controller.signal });
    if (response.status >= 500) return 'offline';
    // Static hosts answer for a missing file with 404, 403 or their index page; a login portal answers with its own page.
    const isHtml = response.headers.get('content-type')?.startsWith('text/html') && !url.endsWith('.html');
    if (!response.ok || !response.body || isHtml) return 'missing';
    const parts: BlobPart[] = [];
    const reader = response.body.getReader();
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      parts.push(part.value);
      clearTimeout(watchdog);
      watchdog = setTimeout(abort, SILENCE_MS);
    }
    return new Blob(parts);
  } finally {
    clearTimeout(watchdog);
    signal?.removeEventListener('abort', abort);
    // Frees the connection of an answer that was not read.
    abort();
  }
}
