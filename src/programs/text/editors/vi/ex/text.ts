import { setEntry } from '../../../../../kernel/records';
import type { ExCall, ExTable } from './command';
import { deleteLines, insertLines, toLine } from './lines';
import { ExError, readTarget } from './range';
import { globally, substitute } from './substitute';

const linesText = (count: number, one: string, more: string) => (count === 1 ? one : `${count} ${more}`);

function linesOf({ session, range }: ExCall): string[] {
  return session.editor.buffer.document.lines.slice(range.from, range.to + 1);
}

/** A register and a count behind `:d` and `:y`; the lines that are then meant. */
function withCount(call: ExCall): { register: string | null; from: number; to: number } {
  const { range, args, session } = call;
  const found = /^([a-zA-Z"-])?\s*(\d+)?$/.exec(args);
  if (!found) throw new ExError(`E488: Trailing characters: ${args.replace(/^[a-zA-Z"-] +/, '')}`);
  const [, register = null, count] = found;
  if (count === undefined) return { register, from: range.from, to: range.to };
  const last = session.editor.buffer.document.lines.length - 1;
  return { register, from: range.to, to: Math.min(last, range.to + Number(count) - 1) };
}

function keep(call: ExCall, how: 'delete' | 'yank', register: string | null, lines: readonly string[]): void {
  call.session.editor.engine.getRegisterController().pushText(register, how, `${lines.join('\n')}\n`, true, false);
}

function move(call: ExCall, keeps: boolean): void {
  const { session, range, args } = call;
  const { editor } = session;
  const lines = linesOf(call);
  const target = readTarget(editor, args);
  if (keeps) {
    insertLines(call, target, lines);
    toLine(session, target + lines.length);
    if (lines.length > 2) editor.say(`${lines.length} more lines`);
    return;
  }
  if (target >= range.from && target < range.to) throw new ExError('E134: Cannot move a range of lines into itself');
  if (target === range.to || target === range.from - 1) {
    toLine(session, range.to);
    return;
  }
  const after = target > range.to ? target - lines.length : target;
  deleteLines(call, range.from, range.to);
  insertLines(call, after, lines);
  toLine(session, after + lines.length);
  if (lines.length > 2) editor.say(`${lines.length} lines moved`);
}

function join(call: ExCall): void {
  const { session, range, force } = call;
  const { surface } = session.editor;
  const to = range.given < 2 ? range.from + 1 : range.to;
  for (let line = range.from; line < Math.min(to, surface.lastLine() + to - range.from); line++) {
    const here = surface.getLine(range.from);
    const next = surface.getLine(range.from + 1);
    const white = force ? 0 : (/^\s*/.exec(next)?.[0].length ?? 0);
    const space = force || here === '' || /\s$/.test(here) || /^\s*(\)|$)/.test(next) ? '' : ' ';
    surface.replaceRange(space, { line: range.from, ch: here.length }, { line: range.from + 1, ch: white });
  }
  toLine(session, range.from);
}

function shift(call: ExCall, right: boolean): void {
  const { session, range, args } = call;
  const times = 1 + (/^[<>]*/.exec(args)?.[0].length ?? 0);
  const count = Number(/\d+/.exec(args)?.[0] ?? 0);
  const [from, to] = count > 0 ? [range.to, range.to + count - 1] : [range.from, range.to];
  for (let i = 0; i < times; i++) session.editor.surface.shiftLines(from, to, right);
  toLine(session, to);
  if (to - from >= 2) {
    session.editor.say(`${to - from + 1} lines ${right ? '>' : '<'}ed ${times} ${times === 1 ? 'time' : 'times'}`);
  }
}

function sort(call: ExCall): void {
  const { session, range, args, force } = call;
  const options = /^[a-z\s]*/.exec(args)?.[0] ?? '';
  const [from, to] = range.given === 0 ? [0, session.editor.surface.lastLine()] : [range.from, range.to];
  const lines = session.editor.buffer.document.lines.slice(from, to + 1);
  const key = (line: string) => (options.includes('i') ? line.toLowerCase() : line);
  const number = (line: string) => Number(/-?\d+/.exec(line)?.[0] ?? Number.NEGATIVE_INFINITY);
  const compare = (a: string, b: string) =>
    options.includes('n') ? number(a) - number(b) || 0 : key(a) < key(b) ? -1 : key(a) > key(b) ? 1 : 0;
  const sorted = [...lines].sort(compare);
  if (force) sorted.reverse();
  const kept = options.includes('u')
    ? sorted.filter((line, at) => at === 0 || compare(line, sorted[at - 1] as string) !== 0)
    : sorted;
  const end = { line: to, ch: session.editor.surface.getLine(to).length };
  session.editor.surface.replaceRange(kept.join('\n'), { line: from, ch: 0 }, end);
  toLine(session, from);
}

function put(call: ExCall): void {
  const { session, range, args, force } = call;
  const register = session.editor.engine.getRegisterController().getRegister(args.charAt(0) || undefined);
  const text = register.toString();
  if (text === '') throw new ExError(`E353: Nothing in register ${args.charAt(0) || '"'}`);
  const lines = text.replace(/\n$/, '').split('\n');
  const after = force ? range.to - 1 : range.to;
  insertLines(call, after, lines);
  toLine(session, after + lines.length);
}

function retab(call: ExCall): void {
  const { session, range } = call;
  const { surface, options } = session.editor;
  const [from, to] = range.given === 0 ? [0, surface.lastLine()] : [range.from, range.to];
  for (let line = from; line <= to; line++) {
    const text = surface.getLine(line);
    let width = 0;
    const plain = text.replace(/\t|[^\t]+/g, (part) => {
      const cells = part === '\t' ? options.tabstop - (width % options.tabstop) : part.length;
      width += cells;
      return part === '\t' ? ' '.repeat(cells) : part;
    });
    if (options.expandtab && plain !== text) {
      surface.replaceRange(plain, { line, ch: 0 }, { line, ch: text.length });
    }
  }
}

async function print(call: ExCall, numbered: boolean): Promise<void> {
  const { session, range } = call;
  const digits = Math.max(3, String(session.editor.surface.lineCount()).length);
  const lines = linesOf(call).map((line, at) =>
    numbered ? `${String(range.from + at + 1).padStart(digits)} ${line}` : line,
  );
  toLine(session, range.to);
  await session.tell(lines);
}

export const textCommands: ExTable = {
  's[ubstitute]': { ranged: true, args: true, run: substitute },
  '&': { ranged: true, args: true, run: (call) => substitute({ ...call, args: call.args }) },
  'g[lobal]': { ranged: true, args: true, bang: true, takesBar: true, run: globally },
  'v[global]': { ranged: true, args: true, takesBar: true, run: (call) => globally({ ...call, force: true }) },
  'd[elete]': {
    ranged: true,
    args: true,
    run(call) {
      const { register, from, to } = withCount(call);
      const { editor } = call.session;
      keep(call, 'delete', register, editor.buffer.document.lines.slice(from, to + 1));
      deleteLines(call, from, to);
      if (editor.buffer.document.isEmpty) editor.say('--No lines in buffer--');
      else if (to - from >= 2) editor.say(linesText(to - from + 1, '1 line less', 'fewer lines'));
    },
  },
  'y[ank]': {
    ranged: true,
    args: true,
    run(call) {
      const { register, from, to } = withCount(call);
      keep(call, 'yank', register, call.session.editor.buffer.document.lines.slice(from, to + 1));
      if (to - from >= 2) call.session.editor.say(`${to - from + 1} lines yanked`);
    },
  },
  'm[ove]': { ranged: true, args: true, run: (call) => move(call, false) },
  t: { ranged: true, args: true, run: (call) => move(call, true) },
  'co[py]': { ranged: true, args: true, run: (call) => move(call, true) },
  'j[oin]': { ranged: true, bang: true, run: join },
  '>': { ranged: true, args: true, run: (call) => shift(call, true) },
  '<': { ranged: true, args: true, run: (call) => shift(call, false) },
  'pu[t]': { ranged: true, args: true, bang: true, run: put },
  'sor[t]': { ranged: true, args: true, bang: true, run: sort },
  'ret[ab]': { ranged: true, bang: true, run: retab },
  'p[rint]': { ranged: true, run: (call) => print(call, false) },
  'P[rint]': { ranged: true, run: (call) => print(call, false) },
  'nu[mber]': { ranged: true, run: (call) => print(call, true) },
  '#': { ranged: true, run: (call) => print(call, true) },
  'l[ist]': {
    ranged: true,
    run: (call) => call.session.tell(linesOf(call).map((line) => `${line.replaceAll('\t', '^I')}$`)),
  },
  '=': {
    ranged: true,
    run: ({ session: { editor }, range }) =>
      editor.say(String(range.given === 0 ? editor.surface.lineCount() : range.to + 1)),
  },
  'norm[al]': {
    ranged: true,
    args: true,
    bang: true,
    takesBar: true,
    async run({ session, range, args }) {
      for (let line = range.from; line <= range.to && line <= session.editor.surface.lastLine(); line++) {
        if (range.given > 0) session.editor.surface.setCursor(line, 0);
        await session.play(args);
      }
    },
  },
  'u[ndo]': { run: ({ session }) => session.press('u') },
  'red[o]': { run: ({ session }) => session.press('<C-r>') },
  k: { ranged: true, args: true, run: (call) => mark(call) },
  'ma[rk]': { ranged: true, args: true, run: (call) => mark(call) },
};

function mark({ session: { editor }, range, args }: ExCall): void {
  if (!/^[a-zA-Z]$/.test(args))
    throw new ExError(args === '' ? 'E471: Argument required' : `E488: Trailing characters: ${args}`);
  const { marks } = editor.state as { marks: Record<string, unknown> };
  setEntry(marks, args, editor.surface.setBookmark({ line: range.to, ch: 0 }));
}
