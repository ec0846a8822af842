import type { LabFiles } from '../../../lab/format/files';
import { LIMITS } from '../../../lab/format/limits';
import { FILES } from '../../../lab/format/mistakes';
import { unpackZip } from '../../../lab/format/pack';
import { LabError, problemIn } from '../../../lab/format/problem';
import type { Mistake } from '../../../text/mistake';

const FETCH_TIMEOUT_MS = 60_000;

/**
 * Downloads a lab zip. Only same-origin URLs and redirects are allowed, so a link cannot make the browser contact
 * another server.
 */
export async function fetchLab(path: string): Promise<LabFiles> {
  const labError = (mistake: Mistake) => new LabError([problemIn(path, mistake)]);
  try {
    const url = new URL(path, location.href);
    if (url.origin !== location.origin) throw labError(FILES.elsewhere());
    const response = await fetch(url, {
      mode: 'same-origin',
      cache: 'no-cache',
      signal: AbortSignal.timeout(FETCH_TIMEOUT_MS),
    });
    if (!response.ok || !response.body) throw labError(FILES.notFetched(`HTTP ${response.status}`));
    const reader = response.body.getReader();
    const bytes = new Uint8Array(LIMITS.bytes);
    let size = 0;
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      if (size + part.value.length > bytes.length) {
        await reader.cancel();
        throw labError(FILES.tooLarge(LIMITS.bytes));
      }
      bytes.set(part.value, size);
      size += part.value.length;
    }
    return unpackZip(bytes.subarray(0, size), path);
  } catch (error) {
    throw error instanceof TypeError || error instanceof DOMException
      ? labError(FILES.notFetched(error.message))
      : error;
  }
}
