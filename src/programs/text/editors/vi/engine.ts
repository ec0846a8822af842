import { type CodeMirrorConstructor, initVim, type Vim } from '@replit/codemirror-vim-core';
import type { Place } from './document';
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
  operator('yank', (surface: Surface, args: Yank, ranges: { anchor: Place; head: Place }[], before: Place) => {
    const state = surface.state.vim as { visualMode: boolean; visualBlock: boolean; visualLine: boolean };
    const lines = Math.abs(surface.getCursor('end').line - surface.getCursor('start').line) || 1;
    const block = state.visualBlock;
    vim.getRegisterController().pushText(args.registerName, 'yank', surface.getSelection(), args.linewise, block);
    if (block && ranges.length > 2) duties.say(`block of ${ranges.length} lines yanked`);
    else if (lines > 2 && args.linewise) duties.say(`${lines} lines yanked`);
    const first = ranges[0] as { anchor: Place; head: Place };
    if (!state.visualMode) return args.linewise ? before : surface.getCursor('start');
    return first.anchor.line < first.head.line || first.anchor.ch <= first.head.ch ? first.anchor : first.head;
  });
  return vim;
}
