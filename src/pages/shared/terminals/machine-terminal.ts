import { FitAddon } from '@xterm/addon-fit';
import type { SerializeAddon } from '@xterm/addon-serialize';
import { Terminal } from '@xterm/xterm';
import type { EngineNotice } from '../../../engine/protocol';
import { entryOf } from '../../../kernel/records';
import type { Offer } from '../../../shell/tty';
import { getMessages } from '../../messages';
import { engine, FIRST_TERMINAL, takeFirstTerminal } from '../state/engine';
import { useSession } from '../state/session';
import { useSettings } from '../state/settings';
import { installCursorBlink, mayBlink } from './blink';
import { copyText } from './clipboard';
import { renderEarly } from './render-early';
import { screens } from './screens';
import { TERMINAL_FONT, TERMINAL_THEME } from './theme';
import { hasHardwareWebgl } from './webgl-support';

const SCROLLBACK_LINES = 2_000;
/** Added to the font size because the WebGL renderer rounds the cell width down, and 6.999 px would become 6. */
const SIZE_MARGIN = 0.02;
/** Creating a WebGL context is slow, so it is postponed until well after the first prompt. */
const WEBGL_AFTER_MS = 3_000;
/** Number of scrollback lines restored after a reload. */
const SAVED_LINES = 200;

type CloseReason = Extract<EngineNotice, { kind: 'terminal.closed' }>['why'];

/** A world that was asked for by name is new to the user. One from undo or a file is not. */
function replacedNote(): string {
  const t = getMessages().terminal;
  return useSession.getState().preparing ? t.prepared : t.replaced;
}

export type Connection = 'none' | 'opening' | 'open' | 'ended';

/**
 * The terminal of one machine. It lives outside React for the lifetime of the page. Panels adopt its DOM node, so the
 * screen and scrollback survive layout changes.
 */
export class MachineTerminal {
  readonly element: HTMLDivElement;
  readonly xterm: Terminal;
  readonly #id: number;
  readonly #machine: string;
  readonly #fit = new FitAddon();
  #connection: Connection = 'none';
  #opened = false;
  #focusWanted = false;
  /** Whether the current shell has shown a prompt. */
  #prompted = false;
  /** Text to type once the prompt appears. */
  #pendingText: string | null = null;
  #visible = false;
  #isRendered = true;
  #webgl: { dispose(): void } | null = null;
  #serializer: SerializeAddon | null = null;
  /** Whether the screen from the previous visit has been restored. */
  #restored: boolean;
  /** Keys typed while the shell is being opened, which the engine would drop. */
  #typedAhead: string[] = [];
  /** Whether the user has typed here since the current lab was opened. */
  hasUserInput = false;
  /** Set by the panel: asks the user to confirm a multi-line paste. */
  confirmPaste: (text: string) => void = (text) => this.xterm.paste(text);
  onControlUsed: () => void = () => {};
  #controlHeld = false;
  /** True between pressing Enter and the first output. */
  #awaitingOutput = false;
  /** Set by the panel: shows a corrected command line, for example for one typed in Hangul mode. Null hides it. */
  offer: (offer: Offer | null) => void = () => {};

  constructor(id: number, machine: string) {
    this.#id = id;
    this.#machine = machine;
    this.element = document.createElement('div');
    this.element.className = 'terminal-host';
    const { fontSize, screenReader } = useSettings.getState();
    this.xterm = new Terminal({
      allowProposedApi: true,
      fontFamily: TERMINAL_FONT,
      fontSize: fontSize + SIZE_MARGIN,
      lineHeight: 1.15,
      scrollback: SCROLLBACK_LINES,
      screenReaderMode: screenReader,
      theme: TERMINAL_THEME,
      minimumContrastRatio: 4.5,
      macOptionIsMeta: true,
      rightClickSelectsWord: false,
    });
    this.xterm.loadAddon(this.#fit);
    void this.#loadUnicodeWidths();
    this.xterm.onData((data) => this.#handleInput(data));
    this.xterm.onResize(() => {
      if (this.#connection === 'open') this.#sendSize();
    });
    this.xterm.attachCustomKeyEventHandler((event) => this.#filterKey(event));
    this.element.addEventListener('paste', (event) => this.#handlePaste(event), { capture: true });
    this.element.addEventListener('focusin', () => this.#handleFocus());
    engine().listen((notice) => this.#receive(notice));
    // This terminal's shell is already open, so restore the old screen before any new output arrives.
    if (id === FIRST_TERMINAL.id) this.#restoreScreen();
    this.#restored = id === FIRST_TERMINAL.id;
  }

  get id(): number {
    return this.#id;
  }

  get connection(): Connection {
    return this.#connection;
  }

  get selection(): string {
    return this.xterm.getSelection();
  }

  /** Moves the terminal into `panel` and resizes it to fit. */
  attach(panel: HTMLElement): void {
    const focused = this.element.contains(document.activeElement);
    if (this.element.parentElement !== panel) panel.append(this.element);
    if (!this.#opened) {
      this.xterm.open(this.element);
      this.xterm.textarea?.setAttribute('aria-label', getMessages().terminal.title(this.#machine));
      this.#opened = true;
      installCursorBlink(this.element);
      this.#fitWhenRendered();
    }
    // Moving the node loses focus, so restore it.
    if (focused || this.#focusWanted) this.focus();
    this.fit();
    this.connect();
  }

  /** Records whether the panel is visible. Browsers limit WebGL contexts, so only visible terminals hold one. */
  setVisible(visible: boolean): void {
    if (this.#visible === visible) return;
    this.#visible = visible;
    if (visible) {
      this.fit();
      if (this.#focusWanted) this.focus();
      setTimeout(() => void this.#startWebgl(), performance.now() < WEBGL_AFTER_MS ? WEBGL_AFTER_MS : 0);
      const { unseen } = useSession.getState();
      if (unseen.has(this.#machine)) {
        useSession.setState({ unseen: new Set([...unseen].filter((name) => name !== this.#machine)) });
      }
    } else {
      this.#focusWanted = false;
      this.#setRenderer(null);
    }
  }

  /** Off screen, xterm suspends its renderer, and a resize before it has resumed leaves the prompt scrolled out of sight. */
  #fitWhenRendered(): void {
    new IntersectionObserver((entries) => {
      this.#isRendered = entries.at(-1)?.isIntersecting ?? true;
      this.fit();
    }).observe(this.element);
  }

  fit(): void {
    if (!this.#opened || !this.#isRendered || this.element.clientWidth < 40 || this.element.clientHeight < 20) return;
    this.#fit.fit();
  }

  /** Opens a shell if the machine is running and none is open. */
  connect(): void {
    if (this.#connection !== 'none' || !this.#opened) return;
    if (entryOf(useSession.getState().view.machines, this.#machine)?.power !== 'running') return;
    this.#connection = 'opening';
    this.#prompted = false;
    if (!this.#restored) this.#restoreScreen();
    this.#restored = true;
    const { cols, rows } = this.xterm;
    this.#openShell(cols, rows).then(
      (opened) => {
        this.#connection = 'open';
        this.#detectPrompt();
        void this.#saveScreenOnExit();
        if (this.xterm.cols !== opened.columns || this.xterm.rows !== opened.rows) this.#sendSize();
        for (const data of this.#typedAhead.splice(0)) this.#sendInput(data);
      },
      () => {
        this.#connection = 'none';
        this.#typedAhead = [];
      },
    );
  }

  /** Resolves to the size that the shell was opened with. */
  async #openShell(columns: number, rows: number): Promise<{ columns: number; rows: number }> {
    if (this.#id === FIRST_TERMINAL.id && (await takeFirstTerminal())) return FIRST_TERMINAL;
    await engine().ask('terminal.open', { terminal: this.#id, machine: this.#machine, columns, rows });
    return { columns, rows };
  }

  #sendSize(): void {
    const { cols, rows } = this.xterm;
    engine().tell({ kind: 'terminal.resize', terminal: this.#id, columns: cols, rows });
  }

  /** Focuses the terminal. If it is detached or hidden, it takes focus as soon as it becomes visible. */
  focus(): void {
    this.xterm.focus();
    this.#focusWanted = !this.element.contains(document.activeElement);
  }

  /** Puts text on the command line without running it, waiting for the prompt if necessary. */
  type(text: string): void {
    if (this.#connection === 'ended') this.#reconnect();
    this.#pendingText = text.replace(/\n+$/, '');
    if (this.#connection === 'open' && this.#prompted) this.#typePendingText();
    this.focus();
  }

  #typePendingText(): void {
    const text = this.#pendingText;
    this.#pendingText = null;
    if (text !== null) this.xterm.paste(text);
  }

  /** Detects the prompt: the shell turns on bracketed paste mode when it starts reading a line. */
  #detectPrompt(): void {
    if (this.#prompted || this.#connection !== 'open' || !this.xterm.modes.bracketedPasteMode) return;
    this.#prompted = true;
    this.#typePendingText();
  }

  /** Multi-line pastes need confirmation unless bracketed paste is on, in which case nothing runs before Enter. */
  paste(text: string): void {
    if (!this.xterm.modes.bracketedPasteMode && /[\r\n]/.test(text.replace(/[\r\n]+$/, ''))) this.confirmPaste(text);
    else this.xterm.paste(text);
  }

  setFontSize(size: number): void {
    this.xterm.options.fontSize = size + SIZE_MARGIN;
    this.fit();
  }

  /** Makes xterm measure its cells again after a font has loaded. */
  remeasure(): void {
    this.xterm.options.fontFamily = `${TERMINAL_FONT}, monospace`;
    this.xterm.options.fontFamily = TERMINAL_FONT;
    this.fit();
  }

  /** Loads the Unicode 11 width table. It is large and only needed for emoji, not for Latin or Hangul. */
  async #loadUnicodeWidths(): Promise<void> {
    const { Unicode11Addon } = await import('@xterm/addon-unicode11');
    this.xterm.loadAddon(new Unicode11Addon());
    this.xterm.unicode.activeVersion = '11';
  }

  setScreenReader(on: boolean): void {
    this.xterm.options.screenReaderMode = on;
  }

  /** Arranges for the screen to be saved when the page is closed. */
  async #saveScreenOnExit(): Promise<void> {
    if (this.#serializer || !this.#opened) return;
    const { SerializeAddon } = await import('@xterm/addon-serialize');
    this.#serializer = new SerializeAddon();
    this.xterm.loadAddon(this.#serializer);
    addEventListener('pagehide', () => screens.save(this.#machine, this.#screen));
  }

  get #screen(): string {
    return this.#serializer?.serialize({ scrollback: SAVED_LINES, excludeAltBuffer: true, excludeModes: true }) ?? '';
  }

  /** Writes the saved screen, followed by a grey note that explains why a new session starts. */
  #restoreScreen(screen = screens.load(this.#machine), why = getMessages().terminal.reloaded): void {
    if (screen) this.xterm.write(`${screen}\x1b[0m\r\n\x1b[90m${why}\x1b[0m\r\n`);
  }

  /** Sends a key from the touch toolbar. */
  press(data: string): void {
    this.#handleInput(data);
  }

  /** Applies Ctrl to the next letter. */
  holdControl(on: boolean): void {
    this.#controlHeld = on;
  }

  #handleInput(typed: string): void {
    this.hasUserInput = true;
    this.offer(null);
    let data = typed;
    if (this.#controlHeld && /^[a-z[\\\]^_@ ]$/i.test(typed)) {
      data = String.fromCharCode(typed.toUpperCase().charCodeAt(0) & 0x1f);
      this.#controlHeld = false;
      this.onControlUsed();
    }
    if (this.#connection === 'ended') {
      if (data === '\r') this.#reconnect();
      return;
    }
    if (this.#connection === 'opening') this.#typedAhead.push(data);
    else this.#sendInput(data);
  }

  #sendInput(data: string): void {
    this.#awaitingOutput = data === '\r';
    engine().tell({ kind: 'terminal.input', terminal: this.#id, data });
  }

  #reconnect(): void {
    this.#connection = 'none';
    this.connect();
  }

  #receive(notice: EngineNotice): void {
    if (notice.kind === 'terminal.offer' && notice.terminal === this.#id) this.offer(notice.offer);
    if (notice.kind === 'terminal.output' && notice.terminal === this.#id) this.#write(notice.data);
    if (notice.kind === 'terminal.closed' && notice.terminal === this.#id) {
      if (notice.labs) this.#changeLab(notice.labs, notice.why);
      else this.#handleClose(notice.why);
    }
  }

  #write(data: string): void {
    this.xterm.write(data, () => {
      engine().tell({ kind: 'terminal.ack', terminal: this.#id, characters: data.length });
      if (this.#awaitingOutput && !this.#webgl) renderEarly(this.xterm);
      this.#awaitingOutput = false;
      this.#detectPrompt();
    });
    if (!this.#visible) {
      const { unseen } = useSession.getState();
      if (!unseen.has(this.#machine)) useSession.setState({ unseen: new Set([...unseen, this.#machine]) });
    }
  }

  /** Saves this lab's screen and shows the screen of the lab being opened. */
  #changeLab({ from, to }: { from: string | null; to: string | null }, why: CloseReason): void {
    this.offer(null);
    screens.save(this.#machine, this.#screen, from);
    this.xterm.reset();
    this.hasUserInput = false;
    const t = getMessages().terminal;
    if (why === 'lab') this.#restoreScreen(screens.load(this.#machine, to), t.returned);
    else this.xterm.write(`\x1b[90m${replacedNote()}\x1b[0m\r\n`);
    this.#connection = 'none';
    this.connect();
  }

  #handleClose(why: CloseReason): void {
    this.offer(null);
    const t = getMessages().terminal;
    const text = why === 'exit' ? t.ended : why === 'power' ? t.lostPower : replacedNote();
    // Resets the modes that the ended program may have set, then prints a grey note. Leave the alternate screen only if
    // it is active: otherwise xterm restores an old cursor position and the note overwrites text.
    const leave = this.xterm.buffer.active.type === 'alternate' ? '\x1b[?1049l' : '';
    this.xterm.write(`${leave}\x1b[?2004l\x1b[?25h\x1b[0m\r\n\x1b[90m${text}\x1b[0m\r\n`);
    this.#connection = why === 'exit' ? 'ended' : 'none';
    if (why === 'replaced') this.connect();
  }

  #handleFocus(): void {
    if (useSession.getState().activeMachine !== this.#machine) useSession.setState({ activeMachine: this.#machine });
  }

  /** Returns false for keys that the page handles instead of xterm. */
  #filterKey(event: KeyboardEvent): boolean {
    // xterm already has the character. By default the browser also inserts it into the hidden textarea, which only
    // screen readers need. That DOM change forces a frame and delays the echo from the engine.
    if (event.type === 'keypress' && !this.xterm.options.screenReaderMode) event.preventDefault();
    if (event.type !== 'keydown' || event.isComposing) return true;
    const control = event.ctrlKey && !event.altKey && !event.metaKey;
    const key = event.key.toLowerCase();
    if (control && !event.shiftKey && key === 'c' && this.xterm.hasSelection()) return this.#copy(event);
    if (control && event.shiftKey && key === 'c') return this.#copy(event);
    if (event.metaKey && key === 'c' && this.xterm.hasSelection()) return this.#copy(event);
    // The browser fires a paste event next, so xterm must not send ^V.
    if ((control && key === 'v') || (event.shiftKey && event.key === 'Insert')) return false;
    // Page shortcuts. Ctrl+K belongs to readline in a terminal, so the palette uses Ctrl+Shift+K here.
    if (control && event.shiftKey && (key === 'k' || key === 'z')) return false;
    if (event.altKey && !event.ctrlKey && /^(Digit[0-9]|Key[PLW])$/.test(event.code)) return false;
    if (control && event.key === 'F6') return false;
    return true;
  }

  #copy(event: KeyboardEvent): false {
    event.preventDefault();
    const { selection } = this;
    if (selection !== '') {
      void copyText(selection);
      this.xterm.clearSelection();
    }
    return false;
  }

  #handlePaste(event: ClipboardEvent): void {
    event.preventDefault();
    event.stopPropagation();
    const text = event.clipboardData?.getData('text/plain') ?? '';
    if (text !== '') this.paste(text);
  }

  async #startWebgl(): Promise<void> {
    if (this.#webgl || !this.#visible || !hasHardwareWebgl()) return;
    try {
      const { WebglAddon } = await import('@xterm/addon-webgl');
      if (!this.#visible || this.#webgl) return;
      const addon = new WebglAddon();
      addon.onContextLoss(() => {
        this.#setRenderer(null);
        this.fit();
      });
      this.xterm.loadAddon(addon);
      this.#setRenderer(addon);
      this.fit();
    } catch {
      this.#setRenderer(null); // WebGL 2 is unavailable, so keep the DOM renderer.
    }
  }

  /** Replaces the WebGL renderer. Null falls back to the DOM renderer. */
  #setRenderer(webgl: { dispose(): void } | null): void {
    this.#webgl?.dispose();
    this.#webgl = webgl;
    this.xterm.options.cursorBlink = webgl !== null && mayBlink();
  }
}
