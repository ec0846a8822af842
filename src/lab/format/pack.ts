import { Gunzip, gzipSync, strFromU8, strToU8, zipSync } from 'fflate';
import { entryOf } from '../../kernel/records';
import { RELEASE } from '../../kernel/release';
import type { Mistake } from '../../text/mistake';
import { bytesOf, type FileEntry, filesOf, isLitter, type LabFiles, tally } from './files';
import { LIMITS } from './limits';
import { FILES } from './mistakes';
import { LabError, problemIn } from './problem';
import { zipEntries } from './zip';

/** Packs a lab as a zip or as the fragment of a URL. */

const LINK = 'labzip';
/** The longest message that Discord takes. Mail and other messengers cut links somewhat later. */
export const SAFE_LINK_LENGTH = 2_000;
/** Chromium opens no address much longer than this. */
export const LINK_LENGTH_MAX = 2_000_000;
const CHUNK_BYTES = 4096;

/** The data may be sound, but unpacks to more than is allowed. */
export class UnpackedSizeError extends LabError {}

/** The same files give the same bytes. */
export function packZip(files: LabFiles): Uint8Array<ArrayBuffer> {
  const entries = Object.keys(files)
    .sort()
    .map((path) => [path, bytesOf(entryOf(files, path) as string)]);
  return new Uint8Array(zipSync(Object.fromEntries(entries), { level: 9, mtime: '2023-04-01T00:00' }));
}

/** `name` identifies the zip in error messages. Throws LabError. */
export const unpackZip = (bytes: Uint8Array, name = 'zip'): LabFiles => filesOf(entriesOfZip(bytes, name));

/** The undecoded files of a zip, within a lab's limits. Throws LabError. */
export function entriesOfZip(bytes: Uint8Array, name: string): FileEntry[] {
  tally()(name, bytes.length);
  const count = tally();
  const entries = zipEntries(bytes, name).filter(({ path }) => !isLitter(path) && !path.endsWith('/'));
  const unclear = entries.find(({ isPathUnclear }) => isPathUnclear);
  if (unclear) throw new LabError([problemIn(name, FILES.ambiguousName(unclear.path))]);

  for (const { path, size } of entries) count(path, size);
  return entries.map(({ path, read }) => [path, read()]);
}

/** The URL fragment for a lab. All files share one gzip stream, because they have many words in common. */
export function packLink(files: LabFiles, key = LINK): string {
  const packed = gzipSync(strToU8(JSON.stringify(files)), { level: 9, mtime: 0 });
  return `${key}=${packed.toBase64({ alphabet: 'base64url', omitPadding: true })}&release=${RELEASE}`;
}

/** Accepts a fragment or a whole URL. Throws LabError. */
export const unpackLink = (address: string): LabFiles => filesOf(entriesOfLink(address, LINK));

/** The undecoded files that a link has under `key`. Throws LabError. */
export function entriesOfLink(address: string, key: string): FileEntry[] {
  const name = `#${key}`;
  // Mail wraps long lines, and punctuation may follow a link.
  const text = new URLSearchParams(address.slice(address.indexOf('#') + 1)).get(key)?.replace(/[^\w-]/g, '') ?? '';
  const files: unknown = unpacking(name, FILES.cutLink(), () =>
    JSON.parse(
      strFromU8(gunzip(Uint8Array.fromBase64(text, { alphabet: 'base64url' }), name, LIMITS.bytes, FILES.cutLink())),
    ),
  );
  const entries = Object.entries(typeof files === 'object' && files !== null ? files : {});
  if (entries.length === 0 || entries.some(([, content]) => typeof content !== 'string'))
    throw new LabError([problemIn(name, FILES.cutLink())]);
  return entries.slice(0, LIMITS.files + 1).map(([path, content]) => [path, bytesOf(content as string)]);
}

/** Stops at `most` bytes. Throws LabError. */
export function gunzip(bytes: Uint8Array, name: string, most: number, damaged: Mistake): Uint8Array {
  const parts: Uint8Array[] = [];
  const take = bounded(name, most);
  unpacking(name, damaged, () => feed(bytes, new Gunzip((part) => parts.push(take(part)))));
  const whole = joined(parts);
  // The library writes gzip's checksum, but doesn't read it.
  if (gzipSync(whole, { level: 0 }).subarray(-8).join() !== bytes.subarray(-8).join())
    throw new LabError([problemIn(name, damaged)]);
  return whole;
}

/** Feeds small chunks, because data may expand a thousandfold. */
function feed(bytes: Uint8Array, stream: Gunzip): void {
  for (let at = 0; at < bytes.length; at += CHUNK_BYTES)
    stream.push(bytes.subarray(at, at + CHUNK_BYTES), at + CHUNK_BYTES >= bytes.length);
}

/** Passes chunks through, and throws once they exceed `most` bytes. */
function bounded(name: string, most: number): (part: Uint8Array) => Uint8Array {
  let size = 0;
  return (part) => {
    size += part.length;
    if (size > most) throw new UnpackedSizeError([problemIn(name, FILES.tooLarge(most))]);
    return part;
  };
}

function joined(parts: readonly Uint8Array[]): Uint8Array {
  const whole = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}

function unpacking<R>(name: string, damaged: Mistake, unpack: () => R): R {
  try {
    return unpack();
  } catch (error) {
    // fflate's errors have no class, but a code.
    const isDamage =
      error instanceof SyntaxError || error instanceof RangeError || (error instanceof Error && 'code' in error);
    if (!isDamage) throw error;
    throw new LabError([problemIn(name, damaged)]);
  }
}
