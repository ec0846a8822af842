import { bytesOf, textOf } from '../../../../machine/bytes';
import { baseName, exists, FileError, parentPath, readFile, removeFileIfThere, stat } from '../../../../machine/files';
import type { Process } from '../../../../shell/process';
import { storeFile } from '../../../kit/store-file';

/** What a swap file tells of the editor that wrote it. */
export interface Swap {
  readonly path: string;
  readonly uid: number;
  readonly mtime: number;
  readonly file: string;
  readonly user: string;
  readonly host: string;
  readonly pid: number;
  readonly isModified: boolean;
  readonly lines: readonly string[];
}

const MAGIC = 'b0VIM 8.2';
const AT = { pid: 0x18, user: 0x1c, host: 0x44, file: 0x6c, modified: 0x3ef, end: 0x1000 } as const;

/** The first block as vim writes it, so that `file` and people recognize it, and behind it the text. */
export function swapText(process: Process, file: string, lines: readonly string[], isModified: boolean): string {
  const bytes = new Uint8Array(AT.end);
  const put = (at: number, text: string) => bytes.set(bytesOf(text), at);
  put(0, MAGIC);
  put(AT.user, process.credentials.user);
  put(AT.host, process.machine.hostname);
  put(AT.file, file);
  put(AT.modified, isModified ? 'U' : '\0');
  new DataView(bytes.buffer).setUint32(AT.pid, process.pid, true);
  return textOf(bytes) + lines.join('\n');
}

export function readSwap(process: Process, path: string): Swap | null {
  let content: string;
  try {
    content = readFile(process.machine, path, process.credentials);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return null;
  }
  const { uid, mtime } = stat(process.machine, path);
  const bytes = bytesOf(content);
  if (!content.startsWith('b0VIM') || bytes.length < AT.end) return null;
  const text = (at: number) => textOf(bytes.subarray(at, bytes.indexOf(0, at)));
  return {
    path,
    uid,
    mtime,
    file: text(AT.file),
    user: text(AT.user),
    host: text(AT.host),
    pid: new DataView(bytes.buffer, bytes.byteOffset).getUint32(AT.pid, true),
    isModified: bytes[AT.modified] === 0x55,
    lines: textOf(bytes.subarray(AT.end)).split('\n'),
  };
}

/** Where the swap file of a file would lie: `.name.swp`, and with other endings where one is there already. */
export const swapPaths = (path: string): string[] => withEndings(parentPath(path), `.${baseName(path)}`);

const withEndings = (directory: string, name: string) =>
  [...'ponmlkjihgfedcba'].map((letter) => `${directory.replace(/\/$/, '')}/${name}.sw${letter}`);

/** The place for a new swap file. `file` is null for a text without a name. */
export function freeSwapPath(process: Process, file: string | null): string | null {
  const paths = file === null ? withEndings(process.cwd, '') : swapPaths(file);
  return paths.find((path) => !exists(process.machine, path)) ?? null;
}

/** The swap file of one editor. */
export class OwnSwap {
  #path: string | null;
  #written: string | null = null;

  constructor(
    readonly process: Process,
    readonly file: string,
  ) {
    this.#path = freeSwapPath(process, file);
  }

  get path(): string | null {
    return this.#path;
  }

  /** Keeps the text, where a file can be made; where it can't, there is none. */
  keep(lines: readonly string[], isModified: boolean): void {
    if (this.#path === null) return;
    const text = swapText(this.process, this.file, lines, isModified);
    if (text === this.#written) return;
    const path = this.#path;
    try {
      storeFile(this.process, path, text, { as: this.process.credentials, mode: 0o600 });
      this.#written = text;
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      this.#path = null;
    }
  }

  remove(): void {
    const path = this.#path;
    this.#path = null;
    if (path !== null && this.#written !== null) OwnSwap.discard(this.process, path);
  }

  /** Leaves it where it is. */
  abandon(): void {
    this.#path = null;
  }

  static discard(process: Process, path: string): void {
    process.transact((world, machine) => removeFileIfThere(machine, path, world.epoch + world.now));
  }
}

export function swapDetails(process: Process, swap: Swap, date: (time: number) => string): string[] {
  return [
    `          owned by: ${swap.user}   dated: ${date(swap.mtime)}`,
    `         file name: ${swap.file || '[No Name]'}`,
    `          modified: ${swap.isModified ? 'YES' : 'no'}`,
    `         user name: ${swap.user}   host name: ${swap.host}`,
    `        process ID: ${swap.pid}${isEdited(process, swap) ? ' (STILL RUNNING)' : ''}`,
  ];
}

/** What is said where somebody else edits a file, or did until their editor died. */
export function attention(process: Process, swap: Swap, name: string, date: (time: number) => string): string[] {
  const { machine } = process;
  const file = exists(machine, swap.file) ? stat(machine, swap.file) : null;
  const shown = baseName(swap.path);
  return [
    'E325: ATTENTION',
    `Found a swap file by the name "${name.includes('/') ? `${name.replace(/[^/]*$/, '')}${shown}` : shown}"`,
    ...swapDetails(process, swap, date),
    `While opening file "${name}"`,
    ...(file ? [`             dated: ${date(file.mtime)}`] : ['      CANNOT BE FOUND']),
    ...(file && file.mtime > swap.mtime ? ['      NEWER than swap file!'] : []),
    '',
    '(1) Another program may be editing the same file.  If this is the case,',
    '    be careful not to end up with two different instances of the same',
    '    file when making changes.  Quit, or continue with caution.',
    '(2) An edit session for this file crashed.',
    `    If this is the case, use ":recover" or "vim -r ${name}"`,
    '    to recover the changes (see ":help recovery").',
    `    If you did this already, delete the swap file "${shown}"`,
    '    to avoid this message.',
  ];
}

export function isEdited(process: Process, swap: Swap): boolean {
  return process.machine.hostname === swap.host && process.machine.processes[swap.pid] !== undefined;
}
