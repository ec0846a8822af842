import { unzipSync } from 'fflate';
import type { VerifiedResult } from '../../engine/class/check';
import { codesIn, TEXT_MAX } from '../../engine/class/code-text';
import type { Refusal } from '../../engine/class/refusal';
import type { Step } from '../../engine/class/transcript';
import type { RecordedOutcome } from '../../engine/replay/outcome';
import { decodeText, EncodingError } from '../../lab/format/decode';
import { isLitter } from '../../lab/format/files';
import { pathOf } from '../../lab/format/pack';

/** A file or code that was handed in, and what is known about it so far. */
export interface Submission {
  /** A file's name, or a code's number. */
  readonly source: string;
  readonly text: string;
  readonly label?: { readonly name: string; readonly date: string; readonly lab: string; readonly release: string };
  readonly verified?: VerifiedResult;
  readonly refused?: Refusal;
  readonly recorded?: Recorded;
}

/** What a result of another release says, shown when it cannot be verified. */
export interface Recorded extends RecordedOutcome {
  readonly steps: readonly Step[];
}

const ZIP_MAX = 100_000_000;
const ZIP_FILES_MAX = 5_000;

/** A file without a result still gets a row, so that no student's file is skipped silently. */
const blank = (source: string): Submission[] => [{ source, text: '' }];

/** A result, or a text with codes in it. */
export function submissionsInText(source: string, text: string): Submission[] {
  const codes = /^\s*\{\s*"quorate"/.test(text) ? [] : codesIn(text);
  if (codes.length <= 1) return [{ source, text: codes[0] ?? text }];
  return codes.map((code, at) => ({ source: `${source} (${at + 1})`, text: code }));
}

/** The same for a file, or for a zip of files such as an LMS exports. */
export async function submissionsInFile(source: string, file: Blob): Promise<Submission[]> {
  if (isLitter(source)) return [];
  if (file.size > ZIP_MAX) return blank(source);
  const bytes = new Uint8Array(await file.arrayBuffer());
  return /\.zip$/i.test(source) ? submissionsInZip(source, bytes) : submissionsInBytes(source, bytes);
}

function submissionsInBytes(source: string, bytes: Uint8Array): Submission[] {
  try {
    return bytes.length > TEXT_MAX ? blank(source) : submissionsInText(source, decodeText(bytes));
  } catch (error) {
    if (!(error instanceof EncodingError)) throw error;
    return blank(source);
  }
}

function submissionsInZip(source: string, bytes: Uint8Array): Submission[] {
  let [count, sum] = [0, 0];
  try {
    const files = unzipSync(bytes, {
      filter({ name, size, originalSize }) {
        sum += Math.max(size, originalSize);
        if (++count > ZIP_FILES_MAX || sum > ZIP_MAX) throw new RangeError('too large');
        return !name.endsWith('/') && !isLitter(name);
      },
    });
    return Object.entries(files).flatMap(([name, content]) => submissionsInBytes(pathOf(name), content));
  } catch (error) {
    // fflate's errors have no class, but a code.
    if (error instanceof RangeError || (error instanceof Error && 'code' in error)) return blank(source);
    throw error;
  }
}
