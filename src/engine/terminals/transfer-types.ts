/** What the page and the engine say to each other about files that go into a machine or come out of it. */

import type { FileErrorCode } from '../../machine/errno';

const MEGABYTE = 2 ** 20;
/** An upload is part of the input log, and so of every link and result that follows it. */
export const UPLOAD_BYTES_MAX = MEGABYTE;
/** Of all uploads that lead to one world. A result with more would be too long to hand in. */
export const UPLOADS_BYTES_MAX = 8 * MEGABYTE;
export const DOWNLOAD_BYTES_MAX = 32 * MEGABYTE;

export interface Upload {
  readonly name: string;
  /** Base64. */
  readonly content: string;
  /** Whether it may overwrite a file of that name. */
  readonly replace: boolean;
}

export type TransferProblem =
  FileErrorCode | 'no-shell' | 'locked' | 'bad-name' | 'not-regular' | 'too-large' | 'quota';

export interface Transfer {
  /** After ssh, not the terminal's own machine. */
  readonly machine: string;
  readonly path: string;
  readonly problem: TransferProblem | null;
}

/** A file's content, or the names in a directory. Those of directories end with a slash. */
export interface Download extends Transfer {
  readonly bytes?: Uint8Array<ArrayBuffer>;
  readonly names?: readonly string[];
}
