import { transcode } from 'node:buffer';
import { createHash, randomUUID } from 'node:crypto';
import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { Script } from 'node:vm';

const DIGEST_BYTES = 20;

/**
 * Loads a CommonJS bundle with the bytecode that an earlier process kept in `cacheFile`, if that is given. Compiling is a
 * fifth of a short run, and Node 20 has no such cache of its own. `keep` writes the file unless it was used: call it late,
 * since functions are compiled when they first run.
 */
export function loadWithCache(file, cacheFile) {
  const source = readFileSync(file);
  // V8 compares only the length of the source, and may crash on damaged bytecode.
  const digestOf = (bytecode) => createHash('sha1').update(source).update(bytecode).digest();
  const kept = cacheFile && unlessFileError(() => readFileSync(cacheFile));
  const isIntact = kept && digestOf(kept.subarray(DIGEST_BYTES)).equals(kept.subarray(0, DIGEST_BYTES));
  const script = new Script(wrapped(source), {
    filename: file,
    lineOffset: -1,
    cachedData: isIntact ? kept.subarray(DIGEST_BYTES) : undefined,
  });
  const exports = {};
  script.runInThisContext()(exports, createRequire(file), file);
  const keep = () => {
    if (!cacheFile || (isIntact && !script.cachedDataRejected)) return;
    const bytecode = script.createCachedData();
    replaceFile(cacheFile, Buffer.concat([digestOf(bytecode), bytecode]));
  };
  return { exports, keep };
}

/** ICU decodes megabytes of UTF-8 several times faster than V8 does. */
function wrapped(source) {
  const bytes = Buffer.concat([
    Buffer.from('(function (exports, require, __filename) {\n'),
    source,
    Buffer.from('\n})'),
  ]);
  return transcode(bytes, 'utf8', 'utf16le').toString('utf16le');
}

/** Other processes see the old file or the new one. */
function replaceFile(file, bytes) {
  const unfinished = `${file}.${randomUUID()}`;
  unlessFileError(() => {
    try {
      writeFileSync(unfinished, bytes);
      renameSync(unfinished, file);
    } finally {
      rmSync(unfinished, { force: true });
    }
  });
}

/** The file may be missing, and its disk full or read-only. */
function unlessFileError(action) {
  try {
    return action();
  } catch (error) {
    if ('syscall' in error) return undefined;
    throw error;
  }
}
