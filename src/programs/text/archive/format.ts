import { bytesOf, concatenated, textOf } from '../../../machine/bytes';

/** What a tar archive holds of a file. */
export interface Member {
  readonly name: string;
  readonly kind: 'file' | 'directory' | 'symlink' | 'link';
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  readonly user: string;
  readonly group: string;
  /** Unix seconds. */
  readonly time: number;
  /** What a link leads to. */
  readonly target: string;
  readonly content: Uint8Array;
}

const BLOCK = 512;
/** Archives are written in records of twenty blocks. */
const RECORD = 20 * BLOCK;
const kinds = { file: '0', link: '1', symlink: '2', directory: '5' } as const;

function header(member: Member, letter: string, name: Uint8Array, size: number): Uint8Array {
  const block = new Uint8Array(BLOCK);
  const put = (at: number, length: number, bytes: Uint8Array) => block.set(bytes.subarray(0, length), at);
  const octal = (value: number, digits: number) => bytesOf(`${value.toString(8).padStart(digits, '0')}\0`);
  put(0, 100, name);
  put(100, 8, octal(member.mode, 7));
  put(108, 8, octal(member.uid, 7));
  put(116, 8, octal(member.gid, 7));
  put(124, 12, octal(size, 11));
  put(136, 12, octal(member.time, 11));
  put(148, 8, bytesOf('        '));
  put(156, 1, bytesOf(letter));
  put(157, 100, bytesOf(member.target));
  put(257, 8, bytesOf('ustar  \0'));
  put(265, 32, bytesOf(member.user));
  put(297, 32, bytesOf(member.group));
  const sum = block.reduce((all, byte) => all + byte, 0);
  put(148, 8, bytesOf(`${sum.toString(8).padStart(6, '0')}\0 `));
  return block;
}

function padded(bytes: Uint8Array): Uint8Array {
  const whole = new Uint8Array(Math.ceil(bytes.length / BLOCK) * BLOCK);
  whole.set(bytes);
  return whole;
}

/** The archive of these members, in GNU's format. */
export function writeArchive(members: readonly Member[]): Uint8Array {
  const blocks: Uint8Array[] = [];
  for (const member of members) {
    const name = bytesOf(member.name);
    if (name.length > 100) {
      // A longer name stands before its file, as a file of its own.
      const long = bytesOf(`${member.name}\0`);
      const empty: Member = { ...member, mode: 0, uid: 0, gid: 0, time: 0, target: '', user: 'root', group: 'root' };
      blocks.push(header(empty, 'L', bytesOf('././@LongLink'), long.length), padded(long));
    }
    blocks.push(header(member, kinds[member.kind], name, member.content.length), padded(member.content));
  }
  const size = blocks.reduce((all, block) => all + block.length, 0);
  const archive = new Uint8Array(Math.ceil((size + 2 * BLOCK) / RECORD) * RECORD);
  let at = 0;
  for (const block of blocks) {
    archive.set(block, at);
    at += block.length;
  }
  return archive;
}

/** Whether the bytes begin with a header. Old archives have no magic number, so only its checksum tells. */
export function isArchive(bytes: Uint8Array): boolean {
  if (bytes.length < BLOCK) return false;
  const sum = bytes.subarray(0, BLOCK).reduce((all, byte, i) => all + (i >= 148 && i < 156 ? 32 : byte), 0);
  return sum === numberAt(bytes, 148, 8) && numberAt(bytes, 124, 12) >= 0;
}

const textAt = (block: Uint8Array, from: number, length: number) =>
  textOf(block.subarray(from, from + length)).split('\0', 1)[0] as string;
const numberAt = (block: Uint8Array, from: number, length: number) =>
  Number.parseInt(textAt(block, from, length).trim() || '0', 8);

/** Headers whose content describes the next member: GNU's long name and long target, and pax's records. */
const EXTENSIONS = ['L', 'K', 'x', 'X', 'g'];
const EXTENSION_MAX = 2 ** 20;

function extensionOf(letter: string, content: Uint8Array): [key: string, value: string][] {
  if (letter === 'L' || letter === 'K')
    return [[letter === 'L' ? 'path' : 'linkpath', textAt(content, 0, content.length)]];
  const records = letter === 'g' ? [] : [...textOf(content).matchAll(/^\d+ ([^=\n]+)=(.*)$/gm)];
  return records.map(([, key = '', value = '']) => [key, value]);
}

/** Reads an archive piece by piece, so that the members which nobody wants take no memory. */
export class ArchiveReader {
  readonly members: Member[] = [];
  /** `open`: the closing block of zeros has not come. */
  state: 'open' | 'closed' | 'damaged' = 'open';
  readonly #wants: (member: Member, size: number) => boolean;
  #extended = new Map<string, string>();
  /** What is being collected; null for a header. */
  #body: { member: Member; letter: string; size: number; isKept: boolean } | null = null;
  #parts: Uint8Array[] = [];
  #missing = BLOCK;

  /** `wants` gets each member before its content. */
  constructor(wants: (member: Member, size: number) => boolean = () => true) {
    this.#wants = wants;
  }

  push(bytes: Uint8Array): void {
    for (let at = 0; this.state === 'open' && (at < bytes.length || this.#missing === 0);) {
      const part = bytes.subarray(at, at + this.#missing);
      at += part.length;
      this.#missing -= part.length;
      if (this.#body?.isKept !== false) this.#parts.push(part);
      if (this.#missing === 0) this.#complete();
    }
  }

  /** Keeps what there is of a member that is cut off. */
  end(): void {
    if (this.#body) this.#complete();
  }

  #complete(): void {
    const bytes = this.#parts.length === 1 ? (this.#parts[0] as Uint8Array) : concatenated(this.#parts);
    const body = this.#body;
    [this.#parts, this.#body, this.#missing] = [[], null, BLOCK];
    if (!body) this.#begin(bytes);
    else if (EXTENSIONS.includes(body.letter))
      for (const [key, value] of extensionOf(body.letter, bytes.subarray(0, body.size))) this.#extended.set(key, value);
    else if (body.isKept) this.members.push({ ...body.member, content: bytes.subarray(0, body.size) });
  }

  #begin(block: Uint8Array): void {
    if (!isArchive(block)) {
      this.state = block.every((byte) => byte === 0) ? 'closed' : 'damaged';
      return;
    }
    const letter = textAt(block, 156, 1);
    const isExtension = EXTENSIONS.includes(letter);
    const extended = isExtension ? new Map<string, string>() : this.#extended;
    if (!isExtension) this.#extended = new Map();
    const whole = (key: string, from: number) =>
      Math.max(0, Number.parseInt(extended.get(key) ?? '', 10) || numberAt(block, from, 12));
    const prefix = textAt(block, 257, 6) === 'ustar' && block[263] === 48 ? textAt(block, 345, 155) : '';
    const member: Member = {
      name: extended.get('path') ?? (prefix === '' ? '' : `${prefix}/`) + textAt(block, 0, 100),
      kind: (Object.keys(kinds) as Member['kind'][]).find((each) => kinds[each] === letter) ?? 'file',
      mode: numberAt(block, 100, 8),
      uid: numberAt(block, 108, 8),
      gid: numberAt(block, 116, 8),
      user: textAt(block, 265, 32),
      group: textAt(block, 297, 32),
      time: whole('mtime', 136),
      target: extended.get('linkpath') ?? textAt(block, 157, 100),
      content: new Uint8Array(),
    };
    const size = whole('size', 124);
    this.#body = { member, letter, size, isKept: isExtension ? size <= EXTENSION_MAX : this.#wants(member, size) };
    this.#missing = Math.ceil(size / BLOCK) * BLOCK;
  }
}

/** The members of an archive; null where it isn't one. */
export function readArchive(archive: Uint8Array): Member[] | null {
  const reader = new ArchiveReader();
  reader.push(archive);
  reader.end();
  const isForeign = archive.length < BLOCK || (reader.state === 'damaged' && reader.members.length === 0);
  return isForeign ? null : reader.members;
}
