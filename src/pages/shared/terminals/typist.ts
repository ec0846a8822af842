import type { Terminal } from '@xterm/xterm';
import { createStore } from 'zustand';
import type { TerminalReader } from '../../../shell/terminal';

/** Ctrl+E and Ctrl+U. Ctrl+Y brings the line back. */
const CLEAR_LINE = '\x05\x15';
const ENTER = '\r';
const INTERRUPT = '\x03';

/** `skipped`: the user has said that they don't want the lines. `dropped`: they went with what they waited behind. */
type End = 'run' | 'skipped' | 'dropped';

export interface TypistState {
  /** The lines that wait for the prompt. */
  readonly text: string | null;
  /** The user has pressed Enter for them already. */
  readonly isEntered: boolean;
  /** Another program waits for keys, so the user may mean the lines for it. */
  readonly isOtherPrompt: boolean;
}

/**
 * Types commands for the user, at a prompt that the user can see. Otherwise they wait for the terminal's own shell,
 * since what reads next may be an editor, a question for a password, or a shell on another machine.
 */
export class Typist {
  readonly state = createStore<TypistState>()(() => ({ text: null, isEntered: false, isOtherPrompt: false }));
  readonly #xterm: Terminal;
  readonly #isReady: () => boolean;
  readonly #onCancel = new Set<(end: End) => void>();
  #reader: TerminalReader = null;
  /** A line has been begun, which the next Enter ends. */
  #hasTypedAhead = false;
  /** True for the input that it makes itself. */
  isTyping = false;

  constructor(xterm: Terminal, isReady: () => boolean = () => true) {
    this.#xterm = xterm;
    this.#isReady = isReady;
  }

  get isWaiting(): boolean {
    return this.state.getState().text !== null;
  }

  get isAtOwnPrompt(): boolean {
    return this.#isAtPrompt && this.#reader === 'shell';
  }

  /** A line editor turns on bracketed paste, without which several lines would run without Enter. */
  get #isAtPrompt(): boolean {
    return this.#reader !== null && this.#isReady() && this.#xterm.modes.bracketedPasteMode;
  }

  /** Replaces the lines that wait, unless the user has entered them. Both then wait for a new Enter. */
  type(text: string): void {
    const { text: earlier, isEntered } = this.state.getState();
    this.state.setState({ text: isEntered ? `${earlier}\n${text}` : text, isEntered: false });

    // An editor turns on bracketed paste too.
    if (this.#isAtPrompt && this.#xterm.buffer.active.type === 'normal') this.typeNow();
    else this.update();
  }

  /** Types the lines that wait into whatever reads next. They replace a line that was begun, or the two would run as one. */
  typeNow(): void {
    const { text } = this.state.getState();
    if (text === null) return;

    this.state.setState({ text: null, isEntered: false });
    this.eraseLine();
    this.isTyping = true;
    this.#xterm.paste(text);
    this.isTyping = false;
  }

  /** Runs the lines that it was given. Unlike the key, this never reaches a program that they are waiting behind. */
  enter(): void {
    if (!this.isWaiting) this.#xterm.input(ENTER);
    else if (this.#reader === null) this.state.setState({ isEntered: true });
  }

  /** Tells when the lines that it was given are gone. Returns a function that stops that. */
  watch(listener: (end: End) => void): () => void {
    const input = this.#xterm.onData((data) => {
      if (data === INTERRUPT) listener('dropped');
      if (data === ENTER && !this.isWaiting) listener('run');
    });
    this.#onCancel.add(listener);

    return () => {
      input.dispose();
      this.#onCancel.delete(listener);
    };
  }

  /** Takes back the lines that it was given, whether they wait or are typed. */
  takeBack(): void {
    if (this.isWaiting) this.cancel();
    else this.eraseLine();
  }

  /** Erases a line that was begun. */
  eraseLine(): void {
    // In an editor, these keys would scroll or delete.
    if (!this.#hasTypedAhead || this.#xterm.buffer.active.type !== 'normal') return;

    this.isTyping = true;
    this.#xterm.input(CLEAR_LINE);
    this.isTyping = false;
  }

  cancel(end: End = 'dropped'): void {
    if (!this.isWaiting) return;

    this.state.setState({ text: null, isEntered: false });
    for (const listener of this.#onCancel) listener(end);
  }

  /** Call after any output. */
  update(): void {
    const { text, isEntered } = this.state.getState();
    if (text === null) return;

    // A single line doesn't run without Enter, so it can also answer a plain question, such as fdisk's.
    const mayBeTyped = this.#isAtPrompt || (this.#isReady() && !text.includes('\n'));
    this.state.setState({ isOtherPrompt: this.#reader === 'program' && mayBeTyped });
    if (!this.isAtOwnPrompt) return;

    this.typeNow();
    this.isTyping = true;
    if (isEntered) this.#xterm.input(ENTER);
    this.isTyping = false;
  }

  setReader(reader: TerminalReader): void {
    this.#reader = reader;
    // An Enter that was pressed before a question or a login must not run the lines long afterwards.
    if (reader === 'program') this.state.setState({ isEntered: false });
    this.update();
  }

  /** Call on any input. Returns false for an Enter that is meant for the lines that wait, and must not be sent. */
  passes(data: string): boolean {
    const isForLines = data === ENTER && this.isWaiting && this.#reader === null && !this.#hasTypedAhead;
    if (isForLines) {
      this.state.setState({ isEntered: true });
      return false;
    }

    // A real terminal drops what was typed ahead, too.
    if (data === INTERRUPT) this.cancel();

    this.#hasTypedAhead = data !== INTERRUPT && !data.endsWith(ENTER);
    // The prompt on the screen no longer counts.
    if (data.includes(ENTER)) this.#reader = null;
    return true;
  }
}
