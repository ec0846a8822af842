import type { ExTable } from './command';
import { ExError } from './range';

/** Registers as `:registers` prints them. */
function registerLines(
  registers: Readonly<Record<string, { toString(): string; linewise: boolean; blockwise: boolean }>>,
): string[] {
  return Object.entries(registers)
    .filter(([, register]) => register.toString() !== '')
    .sort(([a], [b]) => (a === '"' ? -1 : b === '"' ? 1 : a < b ? -1 : 1))
    .map(([name, register]) => {
      const type = register.linewise ? 'l' : register.blockwise ? 'b' : 'c';
      return `  ${type}  "${name}   ${register.toString().replaceAll('\n', '^J').replaceAll('\t', '^I').slice(0, 60)}`;
    });
}

/** Commands that show something, and change no text. */
export const viewCommands: ExTable = {
  'noh[lsearch]': {
    run: ({ session }) => {
      session.editor.highlights = false;
    },
  },
  'reg[isters]': { args: true, run: ({ session }) => session.tell(registers(session.editor.engine)) },
  'di[splay]': { args: true, run: ({ session }) => session.tell(registers(session.editor.engine)) },
  marks: {
    args: true,
    run: ({ session }) => {
      const { editor } = session;
      const lines = Object.entries(editor.state.marks).flatMap(([name, mark]) => {
        const place = mark.find();
        if (!place) return [];
        const text = editor.surface.getLine(place.line);
        return [` ${name} ${String(place.line + 1).padStart(6)} ${String(place.ch).padStart(4)} ${text}`];
      });
      if (lines.length === 0) throw new ExError('E283: No marks matching ""');
      return session.tell(['mark line  col file/text', ...lines]);
    },
  },
  've[rsion]': { run: ({ session }) => session.tell(['VIM - Vi IMproved 8.2 (2019 Dec 12)']) },
  'h[elp]': {
    args: true,
    run: () => {
      throw new ExError('E433: No tags file');
    },
  },
  'st[op]': { bang: true, run: ({ session }) => session.suspend() },
  'sus[pend]': { bang: true, run: ({ session }) => session.suspend() },
};

function registers(engine: { getRegisterController(): { registers: object } }): string[] {
  const all = engine.getRegisterController().registers as Parameters<typeof registerLines>[0];
  return ['Type Name Content', ...registerLines(all)];
}
