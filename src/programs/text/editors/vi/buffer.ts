import { normalizePath } from '../../../../machine/files';
import type { Process } from '../../../../shell/process';
import { Document } from './document';
import { decode, type Format, isWritable, PLAIN, type ReadText, readText, sizeText, stateOf } from './file';
import type { Options } from './options';
import { Surface, type Viewport } from './surface';
import { OwnSwap } from './swap';

/** One text that is edited, and the file that it belongs to. */
export class Buffer {
  readonly document = new Document();
  readonly surface: Surface;
  format: Format = PLAIN;
  isReadOnly = false;
  /** Nothing is known of a file by that name on the disk. */
  isNew = false;
  /** The file as it was read or written last: null where there was none. */
  seen: ReturnType<typeof stateOf> = null;
  swap: OwnSwap | null = null;
  /** Warned that a read-only file is being changed. */
  warned = false;

  constructor(
    readonly process: Process,
    public name: string | null,
    readonly number: number,
    readonly viewport: Viewport,
    options: Options,
  ) {
    this.surface = new Surface(this.document, viewport, options);
  }

  get path(): string | null {
    return this.name === null ? null : normalizePath(this.name, this.process.cwd);
  }

  get label(): string {
    return this.name ?? '[No Name]';
  }

  /** Reads the file, and gives what is said of it. */
  load(readOnly: boolean): string {
    const { process, name, path } = this;
    if (name === null || path === null) return '';
    const read = readText(process, name);
    this.seen = stateOf(process, path);
    this.isNew = false;
    if (read instanceof Error) {
      this.take({ lines: [], format: PLAIN, bytes: 0 });
      this.isNew = read.code === 'ENOENT';
      if (read.code === 'EISDIR') return `"${name}" is a directory`;
      if (read.code === 'EACCES') return `"${name}" [Permission Denied]`;
      return read.code === 'ENOENT' ? `"${name}" [New]` : `"${name}" [New DIRECTORY]`;
    }
    this.take(read);
    this.isReadOnly = readOnly || !isWritable(process, path);
    return `"${name}" ${this.isReadOnly ? '[readonly] ' : ''}${sizeText(read)}`;
  }

  take({ lines, format }: ReadText): void {
    this.format = format;
    this.document.load(lines);
    this.surface.setCursor(0, 0);
  }

  takeText(text: string): void {
    this.take(decode(text));
  }

  /** Lines to be written. */
  get content(): readonly string[] {
    return this.document.isEmpty ? [] : this.document.lines;
  }

  beginSwap(): void {
    if (this.path !== null) this.swap ??= new OwnSwap(this.process, this.path);
    this.swap?.keep(this.document.lines, false);
  }
}
