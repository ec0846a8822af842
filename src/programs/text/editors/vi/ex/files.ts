import { entryOf } from '../../../../../kernel/records';
import { byteLength } from '../../../../../machine/bytes';
import { exists, normalizePath, stat } from '../../../../../machine/files';
import { textInput } from '../../../../../shell/bound';
import type { Buffer } from '../buffer';
import { decode, encode, isWritable, readText, stateOf, writeText } from '../file';
import { setOptions } from '../options';
import type { Session } from '../session';
import type { ExCall, ExTable } from './command';
import { deleteLines, insertLines, toLine } from './lines';
import { ExError } from './range';

const UNSAVED = 'E37: No write since last change (add ! to override)';

/** `%` and `#` in a file's name or a command stand for the file's own name and the one before it. */
function expanded(session: Session, text: string): string {
  return text.replace(/\\?[%#](:[ptreh])?/g, (sign, modifier?: string) => {
    if (sign.startsWith('\\')) return sign.slice(1);
    const buffer = sign.startsWith('%') ? session.editor.buffer : session.editor.alternate;
    const name = buffer?.name;
    if (!name) {
      throw new ExError(
        sign.startsWith('%')
          ? "E499: Empty file name for '%' or '#', only works with \":p:h\""
          : "E194: No alternate file name to substitute for '#'",
      );
    }
    const path = normalizePath(name, session.process.cwd);
    const forms: Readonly<Record<string, string>> = {
      ':p': path,
      ':t': path.replace(/^.*\//, ''),
      ':h': name.includes('/') ? name.replace(/\/[^/]*$/, '') || '/' : '.',
      ':r': name.replace(/\.[^./]*$/, ''),
      ':e': /\.([^./]*)$/.exec(name)?.[1] ?? '',
    };
    return entryOf(forms, modifier ?? '') ?? name;
  });
}

const home = (session: Session, name: string): string => name.replace(/^~(?=\/|$)/, session.process.env.HOME ?? '~');

const fileName = (call: ExCall): string => home(call.session, expanded(call.session, call.args));

/** Runs a command line with the editor's shell, and gives what it printed. */
async function captured(session: Session, command: string, input = ''): Promise<string> {
  const { process } = session;
  const shell = process.env.SHELL ?? '/bin/sh';
  const { stdout, stderr } = await process.capture([shell, '-c', command], { stdin: textInput(process, input) });
  return stdout + stderr;
}

/** Writes the text, or a part of it, somewhere. False where it wasn't, and that was said. */
export async function write(call: ExCall, buffer: Buffer = call.session.editor.buffer): Promise<boolean> {
  const { session, range, force } = call;
  const { editor, process } = session;
  if (call.args.startsWith('!')) {
    await session.shell(call.args.slice(1), `${linesFor(buffer, range).join('\n')}\n`);
    return true;
  }
  const append = call.args.startsWith('>>');
  const name = fileName({ ...call, args: append ? call.args.slice(2).trim() : call.args }) || buffer.name;
  if (name === null) throw new ExError('E32: No file name');
  const path = normalizePath(name, process.cwd);
  const isOwn = buffer.path === path;
  if (exists(process.machine, path) && stat(process.machine, path).kind === 'directory') {
    throw new ExError(`E17: "${name}" is a directory`);
  }
  const now = stateOf(process, path);
  const isPart = range.given > 0 && !(range.from === 0 && range.to === buffer.document.lines.length - 1);
  if (!append && !force) {
    if (isOwn && isPart) throw new ExError('E140: Use ! to write partial buffer');
    if (!isOwn && now) throw new ExError('E13: File exists (add ! to override)');
    if (isOwn && buffer.isReadOnly) throw new ExError("E45: 'readonly' option is set (add ! to override)");
    if (isOwn && buffer.isNew && now) throw new ExError('E13: File exists (add ! to override)');
    if (isOwn && now && buffer.seen && now.content !== buffer.seen.content) {
      const question = 'WARNING: The file has been changed since reading it!!!';
      if ((await session.confirm('Do you really want to write to it (y/n)?', 'yn', question)) !== 'y') return false;
    }
  }
  const lines = isPart ? linesFor(buffer, range) : buffer.content;
  const content = encode(lines, buffer.format);
  if (content === null) throw new ExError("E513: Write error, conversion failed (make 'fenc' empty to override)");
  const error = writeText(process, path, content, { force, append });
  if (error) {
    const reason =
      error.code === 'ENOSPC' ? 'E514: Write error (file system full?)' : "E212: Can't open file for writing";
    throw new ExError(`"${name}" ${reason}`, true);
  }
  const flags = [now ? '' : '[New]', buffer.format.endOfLine ? '' : '[noeol]', buffer.format.dos ? '[dos]' : ''];
  const words = [
    `"${name}"`,
    flags.join(''),
    `${lines.length}L, ${byteLength(content)}B`,
    append ? 'appended' : 'written',
  ];
  editor.say(words.filter((word) => word !== '').join(' '));
  if (buffer.name === null && !append) {
    buffer.name = name;
    buffer.beginSwap();
  }
  if (buffer.path === path && !isPart) {
    buffer.document.saved = buffer.document.version;
    buffer.isNew = false;
    buffer.seen = stateOf(process, path);
    if (force) buffer.isReadOnly = !isWritable(process, path);
  }
  return true;
}

function linesFor(buffer: Buffer, range: ExCall['range']): readonly string[] {
  return range.given === 0 ? buffer.content : buffer.document.lines.slice(range.from, range.to + 1);
}

const others = ({ editor }: Session) =>
  editor.buffers.filter((each) => each !== editor.buffer && each.document.isModified);

function quit({ session, force }: ExCall): void {
  const { editor } = session;
  if (!force && editor.buffer.document.isModified) throw new ExError(UNSAVED);
  const left = editor.names.length - 1 - editor.at;
  if (!force && left > 0 && !session.warnedOfMore) {
    session.warnedOfMore = true;
    throw new ExError(`E173: ${left} more file${left === 1 ? '' : 's'} to edit`);
  }
  editor.status = 0;
}

function quitAll({ session, force }: ExCall): void {
  if (!force && session.editor.buffer.document.isModified) throw new ExError(UNSAVED);
  const [other] = others(session);
  if (!force && other) throw new ExError(`E162: No write since last change for buffer "${other.name ?? '[No Name]'}"`);
  session.editor.status = 0;
}

async function writeAndQuit(call: ExCall, always: boolean): Promise<void> {
  const isNeeded = always || call.args !== '' || call.session.editor.buffer.document.isModified;
  if (isNeeded && !(await write(call))) return;
  quit({ ...call, force: call.force });
}

async function writeAll(call: ExCall): Promise<void> {
  for (const buffer of call.session.editor.buffers) {
    if (buffer.document.isModified) await write({ ...call, args: '', range: { from: 0, to: 0, given: 0 } }, buffer);
  }
}

/** Leaves a text for another one. */
async function leaveFor(call: ExCall, name: string): Promise<void> {
  const { session, force } = call;
  const { buffer } = session.editor;
  if (buffer.document.isModified) {
    if (!force) throw new ExError(UNSAVED);
    if (buffer.name !== null) buffer.load(false);
  }
  await session.open(name);
}

async function edit(call: ExCall): Promise<void> {
  const { session, force } = call;
  const { editor } = session;
  const line = /^\+(\d+)\s*/.exec(call.args);
  const name = fileName({ ...call, args: call.args.slice(line?.[0].length ?? 0) });
  const { buffer } = editor;
  const isSame = name === '' || normalizePath(name, session.process.cwd) === buffer.path;
  if (!isSame) await leaveFor(call, name);
  else {
    if (buffer.document.isModified && !force) throw new ExError(UNSAVED);
    if (buffer.name === null) throw new ExError('E32: No file name');
    const here = editor.surface.getCursor().line;
    editor.say(buffer.load(false));
    toLine(session, here);
  }
  if (line) toLine(session, Number(line[1]) - 1);
}

async function toArgument(call: ExCall, at: number): Promise<void> {
  const { editor } = call.session;
  if (editor.names.length < 2) throw new ExError('E163: There is only one file to edit');
  if (at >= editor.names.length) throw new ExError('E165: Cannot go beyond last file');
  if (at < 0) throw new ExError('E164: Cannot go before first file');
  await leaveFor(call, editor.names[at] as string);
  editor.at = at;
}

async function toBuffer(call: ExCall, buffer: Buffer | undefined, word: string): Promise<void> {
  if (!buffer)
    throw new ExError(
      /^\d+$/.test(word) ? `E86: Buffer ${word} does not exist` : `E94: No matching buffer for ${word}`,
    );
  if (buffer !== call.session.editor.buffer) await leaveFor(call, buffer.name ?? '');
}

async function read(call: ExCall): Promise<void> {
  const { session, range, args } = call;
  const { editor } = session;
  const after = range.given > 0 ? range.to : editor.surface.getCursor().line;
  if (args.startsWith('!')) {
    const text = await captured(session, expanded(session, args.slice(1)));
    const { lines } = decode(text);
    insertLines(call, after, lines);
    toLine(session, editor.buffer.document.lines.length === lines.length ? 0 : after + 1);
    if (lines.length > 2) editor.say(`${lines.length} more lines`);
    return;
  }
  const name = fileName(call) || editor.buffer.name;
  if (name === null) throw new ExError('E32: No file name');
  const text = readText(session.process, name);
  if (text instanceof Error) {
    if (text.code === 'EISDIR') throw new ExError(`"${name}" is a directory`);
    throw new ExError(text.code === 'EACCES' ? `"${name}" [Permission Denied]` : `E484: Can't open file ${name}`);
  }
  insertLines(call, after, text.lines);
  toLine(session, after + 1);
  editor.mention(`"${name}" ${text.lines.length}L, ${text.bytes}B`);
}

/** `:!command`, and with a range the lines go through it. */
async function bang(call: ExCall): Promise<void> {
  const { session, range } = call;
  const { editor } = session;
  const typed = expanded(session, call.args);
  const command = typed.replace(/(?<!\\)!/g, () => {
    if (session.lastShell === null) throw new ExError('E34: No previous command');
    return session.lastShell;
  });
  session.lastShell = command;
  if (range.given === 0) return session.shell(command);
  const lines = editor.buffer.document.lines.slice(range.from, range.to + 1);
  const text = await captured(session, command, `${lines.join('\n')}\n`);
  const put = decode(text).lines;
  const isAll = lines.length === editor.buffer.document.lines.length;
  deleteLines(call, range.from, range.to);
  insertLines(call, isAll ? 0 : range.from - 1, put);
  toLine(session, range.from);
  if (lines.length > 2) editor.say(`${lines.length} lines filtered`);
}

export function fileInformation(session: Session): string {
  const { editor } = session;
  const { buffer } = editor;
  const { lines, isEmpty, isModified } = buffer.document;
  const { line, ch } = editor.cursor;
  const flags = [
    isModified ? '[Modified]' : '',
    buffer.isNew ? '[New]' : '',
    buffer.isReadOnly ? '[readonly]' : '',
  ].join('');
  const head = `"${buffer.label}"${flags === '' ? '' : ` ${flags}`}`;
  if (isEmpty) return `${head} --No lines in buffer--`;
  const percent = `--${Math.floor(((line + 1) * 100) / lines.length)}%--`;
  if (editor.options.ruler) return `${head} ${lines.length} line${lines.length === 1 ? '' : 's'} ${percent}`;
  return `${head} line ${line + 1} of ${lines.length} ${percent} col ${ch + 1}`;
}

function set({ session, args }: ExCall): Promise<void> | void {
  const { editor } = session;
  const { buffer } = editor;
  const file = {
    readonly: buffer.isReadOnly,
    modified: buffer.document.isModified,
    fileformat: buffer.format.dos ? ('dos' as const) : ('unix' as const),
    endofline: buffer.format.endOfLine,
    fileencoding: buffer.format.encoding,
  };
  const result = setOptions(args, editor.options, file);
  buffer.isReadOnly = file.readonly;
  buffer.format = { ...buffer.format, dos: file.fileformat === 'dos', endOfLine: file.endofline };
  if (file.modified !== buffer.document.isModified)
    buffer.document.saved = file.modified ? -1 : buffer.document.version;
  if ('error' in result) throw new ExError(result.error);
  if (result.lines.length > 0) return session.tell(result.lines);
}

const buffersText = (session: Session): string[] =>
  session.editor.buffers.map((buffer) => {
    const isHere = buffer === session.editor.buffer;
    const marks = `${isHere ? '%' : buffer === session.editor.alternate ? '#' : ' '}${isHere ? 'a' : ' '}${buffer.isReadOnly ? '=' : ' '}${buffer.document.isModified ? '+' : ' '}`;
    const line = isHere ? buffer.surface.getCursor().line + 1 : buffer.surface.getCursor().line;
    return `${String(buffer.number).padStart(3)} ${marks} ${`"${buffer.label}"`.padEnd(30)} line ${line}`;
  });

export const fileCommands: ExTable = {
  'w[rite]': { ranged: true, args: true, bang: true, takesBar: true, run: async (call) => void (await write(call)) },
  wq: { ranged: true, args: true, bang: true, run: (call) => writeAndQuit(call, true) },
  'x[it]': { ranged: true, args: true, bang: true, run: (call) => writeAndQuit(call, false) },
  'exi[t]': { ranged: true, args: true, bang: true, run: (call) => writeAndQuit(call, false) },
  'q[uit]': { bang: true, run: quit },
  'clo[se]': {
    bang: true,
    run: () => {
      throw new ExError('E444: Cannot close last window');
    },
  },
  'qa[ll]': { bang: true, run: quitAll },
  'quita[ll]': { bang: true, run: quitAll },
  'cq[uit]': {
    bang: true,
    run: ({ session }) => {
      session.editor.status = 1;
    },
  },
  'wa[ll]': { bang: true, run: writeAll },
  'wqa[ll]': {
    bang: true,
    run: async (call) => {
      await writeAll(call);
      quitAll(call);
    },
  },
  'xa[ll]': {
    bang: true,
    run: async (call) => {
      await writeAll(call);
      quitAll(call);
    },
  },
  'up[date]': {
    ranged: true,
    args: true,
    bang: true,
    run: async (call) => {
      if (call.session.editor.buffer.document.isModified) await write(call);
    },
  },
  'e[dit]': { args: true, bang: true, run: edit },
  'vi[sual]': { args: true, bang: true, run: edit },
  'vie[w]': {
    args: true,
    bang: true,
    run: async (call) => {
      await edit(call);
      call.session.editor.buffer.isReadOnly = true;
    },
  },
  'ene[w]': { bang: true, run: (call) => leaveFor(call, '') },
  'n[ext]': { bang: true, run: (call) => toArgument(call, call.session.editor.at + 1) },
  'N[ext]': { bang: true, run: (call) => toArgument(call, call.session.editor.at - 1) },
  'prev[ious]': { bang: true, run: (call) => toArgument(call, call.session.editor.at - 1) },
  'rew[ind]': { bang: true, run: (call) => toArgument(call, 0) },
  'fir[st]': { bang: true, run: (call) => toArgument(call, 0) },
  'la[st]': { bang: true, run: (call) => toArgument(call, call.session.editor.names.length - 1) },
  'wn[ext]': {
    bang: true,
    run: async (call) => {
      await write(call);
      await toArgument(call, call.session.editor.at + 1);
    },
  },
  'ar[gs]': {
    run: ({ session: { editor } }) =>
      editor.say(editor.names.map((name, at) => (at === editor.at ? `[${name}]` : name)).join(' ')),
  },
  ls: { bang: true, run: ({ session }) => session.tell(buffersText(session)) },
  buffers: { bang: true, run: ({ session }) => session.tell(buffersText(session)) },
  files: { bang: true, run: ({ session }) => session.tell(buffersText(session)) },
  'b[uffer]': {
    ranged: true,
    args: true,
    bang: true,
    run: (call) => {
      const word = call.args || String(call.range.to + 1);
      return toBuffer(
        call,
        call.session.editor.buffers.find((each) => String(each.number) === word || each.name?.includes(word)),
        word,
      );
    },
  },
  'bn[ext]': { bang: true, run: (call) => besideBuffer(call, 1) },
  'bp[revious]': { bang: true, run: (call) => besideBuffer(call, -1) },
  'f[ile]': {
    args: true,
    run: (call) => {
      if (call.args !== '') call.session.editor.buffer.name = fileName(call);
      call.session.editor.say(fileInformation(call.session));
    },
  },
  'r[ead]': { ranged: true, args: true, bang: true, takesBar: true, run: read },
  '!': { ranged: true, args: true, takesBar: true, run: bang },
  'se[t]': { args: true, run: set },
  'setl[ocal]': { args: true, run: set },
  cd: { args: true, bang: true, run: changeDirectory },
  'pw[d]': { run: ({ session: { editor, process } }) => editor.say(process.cwd) },
  'sh[ell]': { run: ({ session }) => session.shell(null) },
};

function besideBuffer(call: ExCall, step: number): Promise<void> {
  const { buffers, buffer } = call.session.editor;
  const at = (buffers.indexOf(buffer) + step + buffers.length) % buffers.length;
  return toBuffer(call, buffers[at], '');
}

function changeDirectory(call: ExCall): void {
  const { process, editor } = call.session;
  const path = normalizePath(fileName(call) || (process.env.HOME ?? '/'), process.cwd);
  if (!exists(process.machine, path)) throw new ExError(`E344: Can't find directory "${call.args}" in cdpath`);
  if (stat(process.machine, path).kind !== 'directory') throw new ExError('E472: Command failed');
  process.cwd = path;
  editor.say(path);
}
