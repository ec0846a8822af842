import { type CodeMirrorConstructor, initVim, type Vim } from '@replit/codemirror-vim-core';
import { isBefore, type Place } from './document';
import { Pos, type Surface } from './surface';

const WORD = /[\w\p{Alphabetic}\p{Number}_]/u;

const nothing = () => undefined;

/** What the key engine asks of its editor beside the text. */
const editor = {
  Pos,
  isMac: false,
  isWordChar: (character: string) => WORD.test(character),
  commands: {
    undo: (surface: Surface) => surface.undo(),
    redo: (surface: Surface) => surface.redo(),
    newlineAndIndent: (surface: Surface) => surface.newLine(),
  },
  on: (emitter: Surface, type: string, handler: () => void) => emitter.on(type, handler),
  off: (emitter: Surface, type: string, handler: () => void) => emitter.off(type, handler),
  signal: (emitter: Surface, type: string, ...args: unknown[]) => emitter.signal(type, ...args),
  /** Keys of insert mode that `.` types again. */
  lookupKey: (key: string, _map: string, handle: (run: (surface: Surface) => void) => void) => {
    if (key === 'Backspace') handle((surface) => surface.deleteBefore());
    if (key === 'Delete') handle((surface) => surface.deleteAfter());
  },
  addClass: nothing,
  rmClass: nothing,
  e_stop: nothing,
  e_preventDefault: nothing,
  findMatchingTag: nothing,
  findEnclosingTag: nothing,
};

/** What the engine leaves to this editor. */
export interface Duties {
  /** Where the search leads from a place; null: nowhere, and it has been said. */
  search(from: Place, reverse: boolean, count: number): Place | null;
  /** `*` and `#`: makes the word under the cursor the pattern; false: there is none. */
  searchWord(forward: boolean, whole: boolean): boolean;
  /** Moves by screens, which scrolls. */
  page(from: Place, screens: number): Place;
  /** Moves text and cursor by lines; 0: by half a screen. */
  scroll(from: Place, forward: boolean, lines: number): Place | null;
  say(message: string): void;
}

const earliest = (places: readonly Place[]) => places.reduce((first, each) => (isBefore(each, first) ? each : first));

interface Yank {
  readonly linewise?: boolean;
  readonly registerName?: string | null;
}

/** Keys in the language of vim: registers, repeats and marks are this editor's own. */
export function keyEngine(duties: Duties): Vim {
  // Each call has a state of its own; the editor's class is only asked for what stands above.
  const vim = initVim(editor as unknown as CodeMirrorConstructor);
  vim.suppressErrorLogging = true;
  const motion = vim.defineMotion as (name: string, move: (...args: never[]) => Place | null) => void;
  type Args = { forward?: boolean; repeat: number; whole?: boolean };
  motion('findNext', (_surface: Surface, head: Place, args: Args) => duties.search(head, !args.forward, args.repeat));
  motion('findWord', (_surface: Surface, head: Place, args: Args) =>
    duties.searchWord(args.forward === true, args.whole === true) ? duties.search(head, false, args.repeat) : null,
  );
  motion('moveByPage', (_surface: Surface, head: Place, args: Args) =>
    duties.page(head, args.forward ? args.repeat : -args.repeat),
  );
  motion('moveByScroll', (_surface: Surface, head: Place, args: Args) =>
    duties.scroll(head, args.forward === true, args.repeat),
  );
  motion('percent', (surface: Surface, { line, ch }: Place, { repeat }: Args) => {
    if (repeat > 0) return { line: Math.ceil((repeat * surface.lineCount()) / 100) - 1, ch: 0 };
    const bracket = surface
      .getLine(line)
      .slice(ch)
      .search(/[()[\]{}]/);
    return bracket < 0 ? null : (surface.findMatchingBracket({ line, ch: ch + bracket }).to ?? null);
  });
  vim.mapCommand('%', 'motion', 'percent', { inclusive: true, toJumplist: true, explicitRepeat: true }, {});
  const word = (keys: string, args: object) =>
    vim.mapCommand(keys, 'motion', 'findWord', { ...args, toJumplist: true }, {});
  word('*', { forward: true, whole: true });
  word('#', { forward: false, whole: true });
  word('g*', { forward: true });
  word('g#', { forward: false });
  // What `/` becomes once its pattern is typed: it may be the end of an operator.
  vim.mapCommand('<Search>', 'motion', 'findNext', { forward: true, toJumplist: true }, {});
  const operator = vim.defineOperator as (name: string, act: (...args: never[]) => Place | undefined) => void;
  // The engine's own operator reports to a web page.
  operator('yank', (surface: Surface, how: Yank, _ranges: unknown, from: Place, to: Place = from) => {
    const pieces = surface.getSelections();
    const isBlock = pieces.length > 1;
    const text = pieces.join('\n');
    vim.getRegisterController().pushText(how.registerName, 'yank', text, how.linewise, isBlock);

    const lines = (how.linewise ? text.replace(/\n$/, '') : text).split('\n').length;
    if (lines > 2) duties.say(`${isBlock ? 'block of ' : ''}${lines} lines yanked`);

    // Vim leaves the cursor at the start of the text. A motion over whole lines keeps its column.
    const keepsColumn = how.linewise && !vim.maybeInitVimState_(surface as never).visualMode;
    const start = earliest(surface.listSelections().flatMap(({ anchor, head }) => [anchor, head]));
    const moved = earliest([from, to]);
    return keepsColumn && moved.line === start.line ? moved : start;
  });
  return vim;
}
