import { recover } from '../../../../kernel/expected-errors';
import { byteLength, bytesOf, textOf } from '../../../../machine/bytes';
import { FileError, normalizePath, parentPath, permitted, readFile, stat } from '../../../../machine/files';
import type { Process } from '../../../../shell/process';
import { fsync } from '../../../../storage/fsync';
import type { RegularFile } from '../../../../world/file';
import { storeFile } from '../../../kit/store-file';

/** How a text lies on the disk. */
export interface Format {
  readonly dos: boolean;
  readonly endOfLine: boolean;
  readonly bom: boolean;
  readonly encoding: 'utf-8' | 'latin1';
}

export const PLAIN: Format = { dos: false, endOfLine: true, bom: false, encoding: 'utf-8' };

export interface ReadText {
  readonly lines: string[];
  readonly format: Format;
  readonly bytes: number;
}

/** The lines of a file's content, and what has to be put back when it is written. */
export function decode(content: string): ReadText {
  const bytes = byteLength(content);
  // One byte that isn't UTF-8 makes all of it Latin-1, as 'fileencodings' has it.
  const latin = /(?<![\ud800-\udbff])[\udc80-\udcff]/.test(content);
  const text = latin ? Array.from(bytesOf(content), (byte) => String.fromCharCode(byte)).join('') : content;
  const bom = text.startsWith('\ufeff');
  const endOfLine = text === '' || text.endsWith('\n');
  const lines = text.slice(bom ? 1 : 0, endOfLine ? -1 : undefined).split('\n');
  const dos = text !== '' && lines.every((line) => line.endsWith('\r'));
  return {
    lines: text === '' ? [] : dos ? lines.map((line) => line.slice(0, -1)) : lines,
    format: { dos, endOfLine, bom, encoding: latin ? 'latin1' : 'utf-8' },
    bytes,
  };
}

/** The content of a file with these lines; null: there is a character that the encoding doesn't have. */
export function encode(lines: readonly string[], format: Format): string | null {
  if (lines.length === 0) return '';
  const end = format.dos ? '\r\n' : '\n';
  const text = (format.bom ? '\ufeff' : '') + lines.join(end) + (format.endOfLine ? end : '');
  if (format.encoding === 'utf-8') return text;
  if (/[^\x00-\xff]/.test(text)) return null;
  return textOf(Uint8Array.from(text, (character) => character.charCodeAt(0)));
}

/** What stands in brackets behind a file's name, and its size. */
export function sizeText({ lines, format, bytes }: ReadText): string {
  const flags = [
    format.endOfLine ? '' : '[noeol]',
    format.dos ? '[dos]' : '',
    format.encoding === 'latin1' ? '[converted]' : '',
  ].filter((flag) => flag !== '');
  return `${flags.map((flag) => `${flag}`).join('')}${flags.length > 0 ? ' ' : ''}${lines.length}L, ${bytes}B`;
}

export function isWritable(process: Process, path: string): boolean {
  try {
    return permitted(stat(process.machine, path, { as: process.credentials }), process.credentials, 2);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return error.code === 'ENOENT';
  }
}

export function readText(process: Process, name: string): ReadText | FileError {
  try {
    return decode(readFile(process.machine, normalizePath(name, process.cwd), process.credentials));
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return error;
  }
}

/** When a file was changed last, and what it held then: null where there is none. */
export function stateOf(process: Process, path: string): Pick<RegularFile, 'mtime' | 'content'> | null {
  return recover(FileError, null, () => {
    const inode = stat(process.machine, path, { as: process.credentials });
    return inode.kind === 'file' ? { mtime: inode.mtime, content: inode.content } : null;
  });
}

/**
 * Writes a file as the editor's user. `force`: also one that its owner has made read-only, or that lies in a directory of his.
 * Null, or why it can't be.
 */
export function writeText(
  process: Process,
  path: string,
  content: string,
  { force = false, append = false } = {},
): FileError | null {
  const { credentials: as, umask } = process;
  const mayForce = () => {
    if (!force) return false;
    const [file, directory] = [stat(process.machine, path), stat(process.machine, parentPath(path))];
    return file.uid === as.uid || permitted(directory, as, 3);
  };
  const write = (actor: typeof as | null) => {
    storeFile(process, path, content, { as: actor, umask, append });
    process.transact((world, machine) => fsync(world, machine, path));
  };
  try {
    write(as);
    return null;
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    if (error.code !== 'EACCES' || !stateOf(process, path) || !mayForce()) return error;
    write(null);
    return null;
  }
}
