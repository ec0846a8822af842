import type { VerifiedResult } from '../../engine/class/check';
import type { Claim } from '../../engine/class/claim';
import { codesIn, TEXT_MAX, TOO_LARGE, worldHeaderOf } from '../../engine/class/code-text';
import type { Refusal } from '../../engine/class/refusal';
import { isLitter } from '../../lab/format/files';
import { FILES } from '../../lab/format/mistakes';
import { gunzip, UnpackedSizeError } from '../../lab/format/pack';
import { LabError } from '../../lab/format/problem';
import { isZip, zipEntries } from '../../lab/format/zip';
import type { LabMode } from '../../lab/grading/display';
import { decodeText, EncodingError } from '../../text/decode';
import type { ToolSetName } from '../../world/tool-set';
import { mailParts, officeText } from './containers';

/** A file or code that was handed in, and what is known about it so far. */
export interface Submission {
  /** A file's name, or a code's number. */
  readonly source: string;
  readonly text: string;
  readonly label?: {
    readonly name: string;
    readonly date: string;
    readonly lab: string;
    readonly release: string;
    /** Names the result in the class's records. */
    readonly digest?: string;
    readonly sender?: string;
    readonly mode?: LabMode;
    readonly gaveUp?: true;
    /** How often a timed exam was begun, if more than once. */
    readonly sittings?: number;
    /** The work was continued from a backup. */
    readonly restored?: boolean;
    /** Absent for the course's tools. */
    readonly tools?: ToolSetName;
  };
  readonly verified?: VerifiedResult;
  readonly refused?: Refusal;
  readonly recorded?: Claim;
  /** Its replay ran out of time, at a limit of `seconds`. It is tried `retries` more times without being asked. */
  readonly pending?: { readonly seconds: number; readonly retries: number };
  /** It stands for a sitting on the class server. */
  readonly sitting?: { readonly id: string; readonly number: number; readonly isRunning: boolean };
  /** It is work on an exam that has such sittings, but is none of them. */
  readonly isUntimed?: boolean;
  /** Nothing was handed in. It only carries a grade from the instructor. */
  readonly isBlank?: boolean;
}

export const isChecked = ({ verified, refused, isBlank }: Submission): boolean =>
  Boolean(verified ?? refused ?? isBlank);
export const unchecked = ({ source, text, label }: Submission): Submission => ({ source, text, label });

/** What the file of a student's whole work has besides results. It may arrive unpacked. */
const WORK_INDEX = 'quorate-work.json';
const WORK_PARTS = [WORK_INDEX, 'worlds.txt.gz'];

const BYTES_MAX = 100_000_000;
const FILES_MAX = 5_000;
/** An LMS's export may hold a student's zip, which holds a mail with an attachment. */
const DEPTH_MAX = 4;

/** What one file may still unpack to, with everything inside it. */
interface Budget {
  bytes: number;
  files: number;
}

/** A file without a result still gets a row, so that no student's file is skipped silently. */
const blank = (source: string): Submission[] => [{ source, text: '' }];
const tooLarge = (source: string): Submission[] => [{ source, text: TOO_LARGE }];

const numbered = (source: string, texts: readonly string[]): Submission[] =>
  texts.map((text, at) => ({ source: texts.length === 1 ? source : `${source} (${at + 1})`, text }));

/** The results and codes in a text, whatever words surround them. */
export function submissionsInText(source: string, text: string): Submission[] {
  // The header is enough to refuse a backup, and keeps a whole world out of the stored table.
  const header = worldHeaderOf(text);
  if (header) return [{ source, text: header }];
  const parts = text.split(/(?=\{\s*"quorate"\s*:)/);
  const texts = parts.flatMap((part) => {
    const end = /^\{\s*"quorate"/.test(part) ? endOfObject(part) : 0;
    return [...(end > 0 ? [part.slice(0, end)] : []), ...codesIn(part.slice(end))];
  });
  return numbered(source, texts.length > 0 ? texts : [text]);
}

/** Where the JSON object that a text begins with ends; the text's length if it is cut off. */
function endOfObject(text: string): number {
  let [depth, isInString] = [0, false];
  for (let at = 0; at < text.length; at++) {
    const character = text[at];
    if (character === '\\') at++;
    else if (character === '"') isInString = !isInString;
    else if (!isInString && character === '{') depth++;
    else if (!isInString && character === '}' && --depth === 0) return at + 1;
  }
  return text.length;
}

/** The same for a file: a text, a mail, a spreadsheet, or a zip of those such as an LMS exports. */
export async function submissionsInFile(source: string, file: Blob): Promise<Submission[]> {
  if (file.size > BYTES_MAX) return tooLarge(source);
  if (isLitter(source.replace(/^.*\//, '')) || source.includes('__MACOSX')) return [];
  // A file that was deleted meanwhile is listed as unreadable, and the others are still read.
  const content = await file.arrayBuffer().catch(() => null);
  if (!content) return blank(source);
  return submissionsInBytes(source, new Uint8Array(content), { bytes: BYTES_MAX, files: FILES_MAX }, 0);
}

function submissionsInBytes(source: string, bytes: Uint8Array, budget: Budget, depth: number): Submission[] {
  if (WORK_PARTS.includes(source.replace(/^.*[/\\]/, ''))) return [];
  if (depth > DEPTH_MAX) return blank(source);
  try {
    if (isZip(bytes)) return submissionsInZip(source, bytes, budget, depth);
    if (isGzip(bytes)) return submissionsInGzip(source, bytes, budget, depth);
    if (bytes.length > TEXT_MAX) return tooLarge(source);
    const text = decodeText(bytes);
    const inParts = mailParts(text).flatMap((part) => submissionsInBytes(source, part, budget, depth + 1));
    // A mail has its text twice, as plain text and as HTML, and a greeting beside its attachment.
    const found = new Set(inParts.map(({ text }) => text).filter((text) => /^(QR1\.|\{\s*"quorate")/.test(text)));
    return found.size > 0 ? numbered(source, [...found]) : submissionsInText(source, text);
  } catch (error) {
    if (!(error instanceof EncodingError || error instanceof LabError)) throw error;
    return error instanceof UnpackedSizeError ? tooLarge(source) : blank(source);
  }
}

function submissionsInZip(source: string, bytes: Uint8Array, budget: Budget, depth: number): Submission[] {
  const entries = zipEntries(bytes, source).filter(({ path }) => !path.endsWith('/') && !isLitter(path));
  budget.files -= entries.length;
  budget.bytes -= entries.reduce((sum, { size }) => sum + size, 0);
  if (budget.files < 0 || budget.bytes < 0 || entries.length === 0) return blank(source);
  const document = officeText(entries);
  if (document !== null) return submissionsInText(source, document);
  const isWorkFile = entries.some(({ path }) => path === WORK_INDEX);
  // Its results have the same paths for every student.
  const found = entries.flatMap(({ path, read }) =>
    submissionsInBytes(depth === 0 && !isWorkFile ? path : `${source}/${path}`, read(), budget, depth + 1),
  );
  return found.length > 0 ? found : blank(source);
}

const isGzip = (bytes: Uint8Array) => bytes[0] === 0x1f && bytes[1] === 0x8b;

function submissionsInGzip(source: string, bytes: Uint8Array, budget: Budget, depth: number): Submission[] {
  const most = Math.min(TEXT_MAX, budget.bytes);
  // Charged first, so that files that exceed the limit use up the budget too.
  budget.bytes -= most;
  const unpacked = gunzip(bytes, source, most, FILES.damaged());
  budget.bytes += most - unpacked.length;
  return submissionsInBytes(source, unpacked, budget, depth + 1);
}
