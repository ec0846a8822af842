import { bytesOf, textOf } from '../../../machine/bytes';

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

/** The members of an archive; null where it isn't one. */
export function readArchive(archive: Uint8Array): Member[] | null {
  if (archive.length < BLOCK) return null;
  const members: Member[] = [];
  let longName: string | null = null;
  for (let at = 0; at + BLOCK <= archive.length; ) {
    const block = archive.subarray(at, at + BLOCK);
    if (block.every((byte) => byte === 0)) break;
    const text = (from: number, length: number) =>
      textOf(block.subarray(from, from + length)).split('\0', 1)[0] as string;
    const number = (from: number, length: number) => Number.parseInt(text(from, length).trim() || '0', 8);
    const sum = block.reduce((all, byte, i) => all + (i >= 148 && i < 156 ? 32 : byte), 0);
    const size = number(124, 12);
    if (sum !== number(148, 8) || !(size >= 0)) return members.length > 0 ? members : null;
    const content = archive.subarray(at + BLOCK, at + BLOCK + size);
    at += BLOCK + Math.ceil(size / BLOCK) * BLOCK;
    const letter = text(156, 1);
    if (letter === 'L') {
      longName = textOf(content).replace(/\0.*$/s, '');
      continue;
    }
    const prefix = text(257, 6) === 'ustar' && block[263] === 48 ? text(345, 155) : '';
    const name: string = longName ?? (prefix === '' ? text(0, 100) : `${prefix}/${text(0, 100)}`);
    longName = null;
    const kind = (Object.keys(kinds) as Member['kind'][]).find((each) => kinds[each] === letter) ?? 'file';
    members.push({
      name,
      kind,
      mode: number(100, 8),
      uid: number(108, 8),
      gid: number(116, 8),
      user: text(265, 32),
      group: text(297, 32),
      time: number(136, 12),
      target: text(157, 100),
      content,
    });
  }
  return members;
}
