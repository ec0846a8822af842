/** Finds the CIBs and logs among unpacked files, by what they contain. */

import { baseName } from '../../../machine/files';
import { decodeText, EncodingError } from '../../format/decode';
import { CIB_BYTES_MAX } from '../limits';
import { readStamp } from '../logs/stamp';
import { IncidentError } from '../problems';
import type { GivenFile } from './unpack';

export interface TextFile extends Omit<GivenFile, 'bytes'> {
  readonly text: string;
}

export interface Contents {
  readonly cibs: TextFile[];
  readonly logs: TextFile[];
  readonly errors: IncidentError[];
}

const CIB_START = /(?<=^[ \t]*|>)<cib[\s>]/m;
const HEAD_BYTES = 8192;
/** A report's digests of its logs, and what macOS adds to archives. */
const REDUNDANT = /^(events\.txt|analysis\.txt|\._.*)$/;

export function contentsOf(files: readonly GivenFile[]): Contents {
  const contents: Contents = { cibs: [], logs: [], errors: [] };
  for (const { bytes, ...file } of files) {
    if (file.isFromArchive && REDUNDANT.test(baseName(file.path))) continue;
    // Without its zeros and its mark, the beginning of UTF-16 reads as ASCII.
    const head = new TextDecoder().decode(bytes.subarray(0, HEAD_BYTES)).replace(/[\0\ufffd]/g, '');
    if (head.split(/[\r\n]+/, 20).some((line) => readStamp(line))) contents.logs.push({ ...file, text: textIn(bytes) });
    else if (CIB_START.test(head) && bytes.length > CIB_BYTES_MAX)
      contents.errors.push(new IncidentError('cib-too-large', file.path));
    else if (CIB_START.test(head)) contents.cibs.push({ ...file, text: cibIn(textIn(bytes)) });
    else if (/^pe-(input|warn|error)-\d+/.test(baseName(file.path)))
      contents.errors.push(new IncidentError('damaged', file.path));
  }
  return contents;
}

/** Leaves out what surrounds the element, such as the prompts of a copied terminal. Its lines keep their numbers. */
function cibIn(text: string): string {
  const start = Math.max(0, text.search(CIB_START));
  const end = text.lastIndexOf('</cib>');
  return text.slice(0, start).replace(/[^\n]/g, '') + text.slice(start, end < 0 ? undefined : end + '</cib>'.length);
}

/** A log may hold any bytes, such as the half-written line of a node that lost its power. */
function textIn(bytes: Uint8Array): string {
  try {
    return decodeText(bytes);
  } catch (error) {
    if (!(error instanceof EncodingError)) throw error;
    return new TextDecoder().decode(bytes).replace(/\r\n?/g, '\n');
  }
}
