import { engine } from '../../shared/state/engine';
import type { MachineTerminal } from '../../shared/terminals/machine-terminal';

/** The private mode that the shell turns on whenever it begins to read a line. */
const BRACKETED_PASTE = 2004;
/** Ctrl+E and Ctrl+U. Ctrl+Y brings back what the reader had begun to type. */
const CLEAR_LINE = '\x05\x15';
const INTERRUPT = '\x03';
const CONTINUATION_PROMPT = '> ';

/** Types lines into a terminal without taking the focus, and knows when each has ended. */
export class ShellTypist {
  /** Whether the last line is still running. */
  isBusy = false;
  readonly #terminal: MachineTerminal;

  constructor(terminal: MachineTerminal, onInterrupt: () => void) {
    this.#terminal = terminal;

    terminal.xterm.parser.registerCsiHandler({ prefix: '?', final: 'h' }, (modes) => {
      if (modes.includes(BRACKETED_PASTE) && !this.#isFullScreen) this.isBusy = false;
      return false;
    });
    engine().listen((notice) => {
      if (notice.kind === 'terminal.closed' && notice.terminal === terminal.id) this.isBusy = false;
    });
    terminal.xterm.onData((data) => data === INTERRUPT && onInterrupt());
  }

  get isAtPrompt(): boolean {
    return !this.isBusy && this.#terminal.xterm.modes.bracketedPasteMode && !this.#isFullScreen;
  }

  /** Whether the shell asks for the rest of a command, as after an open quote. */
  get isMidCommand(): boolean {
    const buffer = this.#terminal.xterm.buffer.active;
    const line = buffer.getLine(buffer.baseY + buffer.cursorY);

    return this.isAtPrompt && line?.translateToString(false, 0, buffer.cursorX) === CONTINUATION_PROMPT;
  }

  /** An editor turns on bracketed paste too. */
  get #isFullScreen(): boolean {
    return this.#terminal.xterm.buffer.active.type === 'alternate';
  }

  interrupt(): void {
    // The prompt on the screen no longer counts.
    this.isBusy = true;
    this.#terminal.press(INTERRUPT);
  }

  enter(line: string): void {
    this.isBusy = true;
    this.#terminal.xterm.scrollToBottom();
    // Pasted, so that a tab in the line completes nothing. In one piece, so that the Enter makes an undo step.
    this.#terminal.press(`${CLEAR_LINE}\x1b[200~${line}\x1b[201~\r`);
  }
}
