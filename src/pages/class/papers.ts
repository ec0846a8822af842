import { unzipSync } from 'fflate';
import type { Confirmed } from '../../engine/class/check';
import { codesIn, TEXT_MAX } from '../../engine/class/code-text';
import type { Refusal } from '../../engine/class/refusal';
import { decodeText, EncodingError } from '../../lab/format/decode';
import { isLitter } from '../../lab/format/files';
import { pathOf } from '../../lab/format/pack';

/** Something that was handed in, and what is known of it so far. */
export interface Paper {
  /** A file's name, or a code's number. */
  readonly source: string;
  readonly text: string;
  readonly label?: { readonly name: string; readonly date: string; readonly lab: string };
  readonly confirmed?: Confirmed;
  readonly refused?: Refusal;
}

const ZIP_MAX = 100_000_000;
const ZIP_FILES_MAX = 5_000;

/** What holds no result is a paper too: nobody's file is passed over in silence. */
const blank = (source: string): Paper[] => [{ source, text: '' }];

/** A result, or a text with codes in it. */
export function papersInText(source: string, text: string): Paper[] {
  const codes = /^\s*\{\s*"quorate"/.test(text) ? [] : codesIn(text);
  if (codes.length <= 1) return [{ source, text: codes[0] ?? text }];
  return codes.map((code, at) => ({ source: `${source} (${at + 1})`, text: code }));
}

/** The same of a file, or of a zip of such files, as an LMS gives all that was handed in. */
export async function papersInFile(source: string, file: Blob): Promise<Paper[]> {
  if (isLitter(source)) return [];
  if (file.size > ZIP_MAX) return blank(source);
  const bytes = new Uint8Array(await file.arrayBuffer());
  return /\.zip$/i.test(source) ? papersInZip(source, bytes) : papersInBytes(source, bytes);
}

function papersInBytes(source: string, bytes: Uint8Array): Paper[] {
  try {
    return bytes.length > TEXT_MAX ? blank(source) : papersInText(source, decodeText(bytes));
  } catch (error) {
    if (!(error instanceof EncodingError)) throw error;
    return blank(source);
  }
}

function papersInZip(source: string, bytes: Uint8Array): Paper[] {
  let [count, sum] = [0, 0];
  try {
    const files = unzipSync(bytes, {
      filter({ name, size, originalSize }) {
        sum += Math.max(size, originalSize);
        if (++count > ZIP_FILES_MAX || sum > ZIP_MAX) throw new RangeError('too large');
        return !name.endsWith('/') && !isLitter(name);
      },
    });
    return Object.entries(files).flatMap(([name, content]) => papersInBytes(pathOf(name), content));
  } catch (error) {
    // fflate's errors have no class, but a code.
    if (error instanceof RangeError || (error instanceof Error && 'code' in error)) return blank(source);
    throw error;
  }
}
