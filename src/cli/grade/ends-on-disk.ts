import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { replaceFile } from '../../classroom/server/replace-file';
import { endIn, endText } from '../../engine/steps/end-file';
import type { KnownEnds } from '../../engine/steps/known-ends';

const EXTENSION = '.json.gz';
const FOLDER_BYTES_MAX = 500_000_000;

/**
 * Ends in a folder, which all grading threads share, and which outlasts them. The least recently used go first. A missing or
 * damaged file, like a full disk, only costs a replay.
 */
export function endsOnDisk(folder: string, bytesMax = FOLDER_BYTES_MAX): KnownEnds {
  const pathOf = (key: string) => join(folder, key + EXTENSION);

  return {
    get: (key) =>
      unlessDiskFails(() => {
        // Unpacking verifies gzip's checksum, and the key inside shows a file under another's name.
        const kept = endIn(gunzipSync(readFileSync(pathOf(key))).toString());
        if (kept?.key !== key) return undefined;

        const now = new Date();
        utimesSync(pathOf(key), now, now);
        return kept.end;
      }),

    set: (key, end) =>
      unlessDiskFails(() => {
        mkdirSync(folder, { recursive: true, mode: 0o700 });
        replaceFile(pathOf(key), gzipSync(endText(key, end)));
        trim(folder, bytesMax);
      }),
  };
}

/** The file of an end as it is, if the folder has it. */
export const endFileIn = (folder: string, key: string): Uint8Array | undefined =>
  unlessDiskFails(() => readFileSync(join(folder, key + EXTENSION)));

function trim(folder: string, bytesMax: number): void {
  const files = readdirSync(folder)
    .filter((name) => name.endsWith(EXTENSION))
    .flatMap((name) => {
      // Another thread may be trimming too.
      const stats = statSync(join(folder, name), { throwIfNoEntry: false });
      return stats ? { name, size: stats.size, usedAt: stats.mtimeMs } : [];
    });

  let bytes = 0;
  for (const { name, size } of files.sort((a, b) => b.usedAt - a.usedAt)) {
    bytes += size;
    if (bytes > bytesMax) rmSync(join(folder, name), { force: true });
  }
}

/** The errors of the file system and of zlib have a number. */
function unlessDiskFails<Result>(access: () => Result): Result | undefined {
  try {
    return access();
  } catch (error) {
    if (error instanceof Error && 'errno' in error) return undefined;
    throw error;
  }
}
