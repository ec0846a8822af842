import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { entryOf } from '../../kernel/records';
import { decodeText, EncodingError } from '../../text/decode';
import { LIMITS } from './limits';
import { FILES } from './mistakes';
import { LabError, lineAt, problemIn } from './problem';

export const REQUIREMENTS_FILE = 'wrong/requirements.yaml';
export const MISCONCEPTIONS_FILE = 'wrong/misconceptions.yaml';

/** The files of a lab by path (`lab.yaml`, `wrong/forgot-hosts.sh`). Binary files are `data:` URLs. */
export type LabFiles = Readonly<Record<string, string>>;

export type FileEntry = readonly [path: string, bytes: Uint8Array];

const BINARY_TYPES = new Map([
  ['png', 'image/png'],
  ['jpg', 'image/jpeg'],
  ['jpeg', 'image/jpeg'],
  ['gif', 'image/gif'],
  ['webp', 'image/webp'],
  ['gz', 'application/gzip'],
  ['pdf', 'application/pdf'],
  ['zip', 'application/zip'],
]);

const DATA = /^data:[\w/+-]+;base64,/;

export function isBinary(content: string): boolean {
  const head = DATA.exec(content)?.[0];
  if (head === undefined || (content.length - head.length) % 4 !== 0) return false;
  return !/[^A-Za-z0-9+/]/.test(content.slice(head.length).replace(/==?$/, ''));
}

/** Whether a file is parsed as part of the lab, unlike pictures and handouts. */
export const isSource = (path: string): boolean =>
  /^(steps\/[^/]+\/)?((right|wrong)\/.*\.sh|[^/]*\.(yaml|md|sh))$/.test(path);

/** Whether a file was left by a file manager, an editor or git. */
export const isLitter = (path: string): boolean => /(^|\/)(\.[^./]|__MACOSX|Thumbs\.db$|desktop\.ini$)|~$/.test(path);

/** Encodes a file for saving. */
export function bytesOf(content: string): Uint8Array<ArrayBuffer> {
  return isBinary(content) ? Uint8Array.fromBase64(content.replace(DATA, '')) : new TextEncoder().encode(content);
}

/** Decodes a file in any supported encoding. Throws LabError. */
export function contentOf(path: string, bytes: Uint8Array): string {
  const type = BINARY_TYPES.get(path.slice(path.lastIndexOf('.') + 1).toLowerCase());
  try {
    const text = type === undefined ? decodeText(bytes) : null;
    // Some systems store Hangul decomposed (NFD).
    if (text !== null && !text.includes('\0')) return isSource(path) ? text.normalize('NFC') : text;
    if (text !== null && isSource(path))
      throw new LabError([problemIn(path, FILES.nul(), lineAt(text, text.indexOf('\0')))]);
  } catch (error) {
    if (!(error instanceof EncodingError)) throw error;
  }
  if (isSource(path)) throw new LabError([problemIn(path, FILES.encoding())]);
  return `data:${type ?? 'application/octet-stream'};base64,${bytes.toBase64()}`;
}

/** Returns a counter to call before reading each file. It throws LabError when a limit is exceeded. */
export function tally(): (path: string, size: number) => void {
  let [count, bytes] = [0, 0];
  return (path, size) => {
    bytes += size;
    if (++count > LIMITS.files) throw new LabError([problemIn(path, FILES.tooMany(LIMITS.files))]);
    if (bytes > LIMITS.bytes) throw new LabError([problemIn(path, FILES.tooLarge(LIMITS.bytes))]);
  };
}

/** Decodes the files of a folder or zip, and strips the directories that enclose all of them. Throws LabError. */
export function filesOf(entries: readonly FileEntry[]): LabFiles {
  const count = tally();
  const listed = entries
    .map(([path, bytes]) => ({ path: path.replaceAll('\\', '/').normalize('NFC'), bytes }))
    .filter(({ path }) => !isLitter(path) && !path.endsWith('/'));
  for (const { path, bytes } of listed) {
    count(path, bytes.length);
    if (path.split('/').includes('..')) throw new LabError([problemIn(path, FILES.outside())]);
  }
  const found = inLabFolder(listed);
  let outer = '';
  for (const folder of found[0]?.path.split('/').slice(0, -1) ?? []) {
    if (!found.every(({ path }) => path.startsWith(`${outer}${folder}/`))) break;
    outer += `${folder}/`;
  }
  return Object.fromEntries(
    found.map(({ path, bytes }) => {
      // Windows file names are case-insensitive.
      const inner = path
        .slice(outer.length)
        .replace(/^(lab\.yaml|(challenge\.)?(ko|en)\.md|(before|solution[^/]*)\.sh)$/i, (name) => name.toLowerCase());
      return [inner, contentOf(inner, bytes)];
    }),
  );
}

/** Leaves out what lies beside the folder of the only `lab.yaml`, such as a README. */
function inLabFolder<Entry extends { readonly path: string }>(entries: Entry[]): Entry[] {
  // A Killercoda scenario may have any file among its assets.
  const [main, other] = entries.filter(({ path }) => /(^|\/)(lab\.yaml|index\.json)$/i.test(path));
  if (!main || other || !/lab\.yaml$/i.test(main.path)) return entries;
  const folder = main.path.slice(0, -'lab.yaml'.length);
  return entries.filter(({ path }) => path.startsWith(folder));
}

/** A hash of all files that does not depend on line ends or packing. For grading, see `labRevision`. */
export function labPrint(files: LabFiles): string {
  const sorted = Object.keys(files)
    .sort()
    .map((path) => [path, entryOf(files, path)?.replace(/\r\n?/g, '\n').normalize('NFC')]);
  return bytesToHex(sha256(utf8ToBytes(JSON.stringify(sorted)))).slice(0, 16);
}

/** A lower bound on a file's size in bytes. */
export const sizeOf = (content: string): number =>
  isBinary(content) ? Math.max(content.length * 0.75 - 32, 0) : content.length;
