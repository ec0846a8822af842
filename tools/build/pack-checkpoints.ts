import { constants, zstdCompressSync } from 'node:zlib';

/** A higher level saves little, and takes several times as long. */
const LEVEL = 17;
/** 16 MB, which reaches back to the first checkpoint. */
const WINDOW_LOG = 24;

/**
 * Most of a lab's checkpoints is logs and old CIBs, which repeat those of the checkpoint before with a few lines more. A web
 * server's gzip looks back only 32 kB, and leaves more than twice as much.
 */
export const packCheckpoints = (json: string): Buffer =>
  zstdCompressSync(json, {
    params: { [constants.ZSTD_c_compressionLevel]: LEVEL, [constants.ZSTD_c_windowLog]: WINDOW_LOG },
  });
