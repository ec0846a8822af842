import { FitAddon } from '@xterm/addon-fit';
import { Unicode11Addon } from '@xterm/addon-unicode11';
import { Terminal } from '@xterm/xterm';
import type { EngineNotice } from '../../../engine/protocol';
import { getMessages } from '../../messages';
import { engine } from '../../shared/state/engine';
import { useSettings } from '../../shared/state/settings';
import { isPasteKey } from '../../shared/terminals/paste-key';
import { StickyControl } from '../../shared/terminals/sticky-control';
import { TERMINAL_FONT, TERMINAL_THEME } from '../../shared/terminals/theme';
import { Typist } from '../../shared/terminals/typist';
import { forwardWebKitHangul } from '../../shared/terminals/webkit-hangul';
import { askPlayback } from './ask';
import { finaleMessages } from './messages';

/** The copy's terminals count downwards, so that their notices are never taken for those of the user's own. */
let lastId = 0;

/** A terminal with a shell in the copy that is being debugged. */
export class CopyShell {
  readonly control = new StickyControl();
  readonly id = --lastId;
  readonly typist: Typist;
  readonly #machine: string;
  readonly #xterm: Terminal;
  readonly #observer: ResizeObserver;
  readonly #stopListening: () => void;

  constructor(element: HTMLElement, machine: string) {
    const { fontSize, screenReader } = useSettings.getState();
    const xterm = new Terminal({
      allowProposedApi: true,
      fontFamily: TERMINAL_FONT,
      fontSize,
      lineHeight: 1.15,
      screenReaderMode: screenReader,
      theme: TERMINAL_THEME,
      minimumContrastRatio: 4.5,
    });
    xterm.loadAddon(new Unicode11Addon());
    xterm.unicode.activeVersion = '11';
    this.#machine = machine;
    this.#xterm = xterm;
    this.typist = new Typist(xterm);
    const fit = new FitAddon();
    xterm.loadAddon(fit);
    xterm.open(element);
    xterm.textarea?.setAttribute('aria-label', getMessages().terminal.title(machine));
    // Copying, pasting and leaving the terminal by keyboard are left to the browser and the page.
    xterm.attachCustomKeyEventHandler(
      (event) =>
        !isPasteKey(event, xterm) &&
        !(event.ctrlKey && (event.key === 'F6' || (event.key === 'c' && xterm.hasSelection()))),
    );
    forwardWebKitHangul(xterm.element as HTMLElement, (keys) => xterm.input(keys));
    xterm.onData((data) => this.press(this.control.apply(data)));
    xterm.onResize(({ cols, rows }) => void askPlayback('resize', this.id, cols, rows));
    this.#stopListening = engine().listen((notice) => this.#receive(notice));
    this.#observer = new ResizeObserver(() => element.clientHeight > 0 && fit.fit());
    this.#observer.observe(element);
    this.#open();
  }

  press(data: string): void {
    if (this.typist.passes(data)) void askPlayback('input', this.id, data);
  }

  /** Types text without running it. */
  type(text: string): void {
    this.typist.type(text.trimEnd());
    this.focus();
  }

  focus(): void {
    this.#xterm.focus();
  }

  close(): void {
    this.#observer.disconnect();
    this.#stopListening();
    void askPlayback('close', this.id);
    this.#xterm.dispose();
  }

  #open(): void {
    void askPlayback('open', this.id, this.#machine, this.#xterm.cols, this.#xterm.rows);
  }

  #receive(notice: EngineNotice): void {
    if (!('terminal' in notice) || notice.terminal !== this.id) return;
    if (notice.kind === 'terminal.output') this.#write(notice.data);
    if (notice.kind === 'terminal.unread' && notice.data === '\r') this.#open();
    if (notice.kind === 'terminal.reader') this.typist.setReader(notice.reader);
    if (notice.kind !== 'terminal.closed') return;

    this.typist.cancel();
    this.typist.setReader(null);
    if (notice.why === 'replaced') this.#reopenAfterUndo();
    else this.#xterm.writeln(getMessages().terminal.ended);
  }

  #reopenAfterUndo(): void {
    // An editor had no chance to restore the screen.
    if (this.#xterm.buffer.active.type === 'alternate') this.#xterm.reset();
    this.#xterm.writeln(`\r\n${finaleMessages[useSettings.getState().language].undone}`);
    this.#open();
  }

  #write(data: string): void {
    this.#xterm.write(data, () => {
      void askPlayback('ack', this.id, data.length);
      this.typist.update();
    });
  }
}
