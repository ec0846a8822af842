import { FitAddon } from '@xterm/addon-fit';
import type { SerializeAddon } from '@xterm/addon-serialize';
import { Terminal } from '@xterm/xterm';
import type { EngineNotice } from '../../../engine/protocol';
import type { Offer } from '../../../shell/tty';
import { getMessages } from '../../messages';
import { engine, FIRST_TERMINAL, takeFirstTerminal } from '../state/engine';
import { afterFirstPrompt, afterPaint, firstPromptIsPast } from '../state/first-prompt';
import { useSession } from '../state/session';
import { useSettings } from '../state/settings';
import { blink, mayBlink } from './blink';
import { copyText } from './clipboard';
import { graphicsAreFast } from './graphics';
import { layOutEarly } from './lay-out';
import { screens } from './screens';
import { TERMINAL_FONT, TERMINAL_THEME } from './theme';

const SCROLLBACK_LINES = 2_000;
/**
 * Half of an even size is a whole pixel, which is the width of a cell; a hair more, because WebGL rounds it down and
 * 6.999 would become 6.
 */
const SIZE_MARGIN = 0.02;
/** Making a WebGL context takes a while; the first prompt doesn't wait for it. */
const WEBGL_AFTER_MS = 3_000;
/** Lines kept over a reload. */
const KEPT_LINES = 200;

type CloseReason = Extract<EngineNotice, { kind: 'terminal.closed' }>['why'];

export type Connection = 'none' | 'opening' | 'open' | 'ended';

/**
 * The terminal of one machine. It lives as long as the page, outside of React: panels adopt its DOM node, and a panel
 * that moves takes the node along with the screen and the scrollback.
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
  /** The shell that is open has shown a prompt. */
  #prompted = false;
  /** What is to be typed as soon as there is one. */
  #waiting: string | null = null;
  #visible = false;
  #webgl: { dispose(): void } | null = null;
  #serializer: SerializeAddon | null = null;
  /** Whether what an earlier page showed is on the screen. */
  #restored: boolean;
  /** Whether anybody has typed in it. */
  typedIn = false;
  /** Asked before several lines are pasted. */
  confirmPaste: (text: string) => void = (text) => this.xterm.paste(text);
  onControlUsed: () => void = () => {};
  #control = false;
  /** Enter was typed, and nothing has come back yet. */
  #entered = false;
  /** Told of the line that was meant by one typed in Hangul; null when something else is typed. */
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
    afterFirstPrompt(() => void this.#widenEmoji());
    this.xterm.onData((data) => this.#keys(data));
    this.xterm.onResize(() => {
      if (this.#connection === 'open') this.#tellSize();
    });
    this.xterm.attachCustomKeyEventHandler((event) => this.#mayPass(event));
    this.element.addEventListener('paste', (event) => this.#pasted(event), { capture: true });
    this.element.addEventListener('focusin', () => this.#focused());
    engine().listen((notice) => this.#receive(notice));
    // Its shell is open already: what it says comes behind what was on the screen.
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

  /** Puts the terminal into a panel and fits it there. */
  attach(panel: HTMLElement): void {
    const focused = this.element.contains(document.activeElement);
    const former = this.element.parentElement;
    if (former !== panel) panel.append(this.element);
    // Its place before the page was there.
    if (former !== panel && former?.className === 'first-terminal') former.remove();
    if (!this.#opened) {
      this.xterm.open(this.element);
      this.xterm.textarea?.setAttribute('aria-label', getMessages().terminal.title(this.#machine));
      this.#opened = true;
      blink(this.element);
    }
    // Who typed while it stood elsewhere goes on typing.
    if (focused || this.#focusWanted) this.focus();
    this.fit();
    this.connect();
  }

  /** Whether the panel can be seen: WebGL contexts are few, so only visible terminals hold one. */
  show(visible: boolean): void {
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
      this.#drawBy(null);
    }
  }

  fit(): void {
    if (!this.#opened || this.element.clientWidth < 40 || this.element.clientHeight < 20) return;
    this.#fit.fit();
  }

  /** Opens a shell when the machine runs and none is open. */
  connect(): void {
    if (this.#connection !== 'none' || !this.#opened) return;
    if (useSession.getState().view.machines[this.#machine]?.power !== 'running') return;
    this.#connection = 'opening';
    this.#prompted = false;
    if (!this.#restored) this.#restoreScreen();
    this.#restored = true;
    const { cols, rows } = this.xterm;
    this.#openShell(cols, rows).then(
      (opened) => {
        this.#connection = 'open';
        this.#seePrompt();
        void this.#keepScreen();
        if (this.xterm.cols !== opened.columns || this.xterm.rows !== opened.rows) this.#tellSize();
      },
      () => {
        this.#connection = 'none';
      },
    );
  }

  /** Gives the size that the shell believes in. */
  async #openShell(columns: number, rows: number): Promise<{ columns: number; rows: number }> {
    if (this.#id === FIRST_TERMINAL.id && (await takeFirstTerminal())) return FIRST_TERMINAL;
    await engine().ask('terminal.open', { terminal: this.#id, machine: this.#machine, columns, rows });
    return { columns, rows };
  }

  #tellSize(): void {
    const { cols, rows } = this.xterm;
    engine().tell({ kind: 'terminal.resize', terminal: this.#id, columns: cols, rows });
  }

  /** Takes the keyboard; where the terminal isn't on the page yet, or not to be seen, as soon as it is. */
  focus(): void {
    this.xterm.focus();
    this.#focusWanted = !this.element.contains(document.activeElement);
  }

  /** Puts text on the command line without running it; where the shell has yet to be opened, as soon as there is a prompt. */
  type(text: string): void {
    if (this.#connection === 'ended') this.#again();
    this.#waiting = text.replace(/\n+$/, '');
    if (this.#connection === 'open' && this.#prompted) this.#typeWaiting();
    this.focus();
  }

  #typeWaiting(): void {
    const text = this.#waiting;
    this.#waiting = null;
    if (text !== null) this.xterm.paste(text);
  }

  /** A shell at its prompt marks pasted text, which is how we know it. */
  #seePrompt(): void {
    if (this.#prompted || this.#connection !== 'open' || !this.xterm.modes.bracketedPasteMode) return;
    this.#prompted = true;
    this.#typeWaiting();
  }

  /** A shell that marks pasted text runs nothing before Enter, so that only other readers need the question. */
  paste(text: string): void {
    if (!this.xterm.modes.bracketedPasteMode && /[\r\n]/.test(text.replace(/[\r\n]+$/, ''))) this.confirmPaste(text);
    else this.xterm.paste(text);
  }

  setFontSize(size: number): void {
    this.xterm.options.fontSize = size + SIZE_MARGIN;
    this.fit();
  }

  /** The font has arrived: cells are measured anew. */
  remeasure(): void {
    this.xterm.options.fontFamily = `${TERMINAL_FONT}, monospace`;
    this.xterm.options.fontFamily = TERMINAL_FONT;
    this.fit();
  }

  /** Widths of newer characters: a big table, which Latin and Hangul don't need. */
  async #widenEmoji(): Promise<void> {
    const { Unicode11Addon } = await import('@xterm/addon-unicode11');
    this.xterm.loadAddon(new Unicode11Addon());
    this.xterm.unicode.activeVersion = '11';
  }

  setScreenReader(on: boolean): void {
    this.xterm.options.screenReaderMode = on;
  }

  /** Keeps what is on the screen when the page is left. */
  async #keepScreen(): Promise<void> {
    if (this.#serializer || !this.#opened) return;
    const { SerializeAddon } = await import('@xterm/addon-serialize');
    this.#serializer = new SerializeAddon();
    this.xterm.loadAddon(this.#serializer);
    addEventListener('pagehide', () => screens.keep(this.#machine, this.#screen));
  }

  get #screen(): string {
    return this.#serializer?.serialize({ scrollback: KEPT_LINES, excludeAltBuffer: true, excludeModes: true }) ?? '';
  }

  /** Shows what was on the screen before, and says in grey why there is a new session below it. */
  #restoreScreen(screen = screens.find(this.#machine), why = getMessages().terminal.reloaded): void {
    if (screen) this.xterm.write(`${screen}\x1b[0m\r\n\x1b[90m${why}\x1b[0m\r\n`);
  }

  /** A key that isn't on the keyboard. */
  press(data: string): void {
    this.#keys(data);
  }

  /** The next letter is typed with Ctrl. */
  holdControl(on: boolean): void {
    this.#control = on;
  }

  #keys(typed: string): void {
    this.typedIn = true;
    this.offer(null);
    let data = typed;
    if (this.#control && /^[a-z[\\\]^_@ ]$/i.test(typed)) {
      data = String.fromCharCode(typed.toUpperCase().charCodeAt(0) & 0x1f);
      this.#control = false;
      this.onControlUsed();
    }
    if (this.#connection === 'ended') {
      if (data === '\r') this.#again();
      return;
    }
    this.#entered = data === '\r';
    engine().tell({ kind: 'terminal.input', terminal: this.#id, data });
  }

  #again(): void {
    this.#connection = 'none';
    this.connect();
  }

  #receive(notice: EngineNotice): void {
    if (notice.kind === 'terminal.offer' && notice.terminal === this.#id) this.offer(notice.offer);
    if (notice.kind === 'terminal.output' && notice.terminal === this.#id) this.#write(notice.data);
    if (notice.kind === 'terminal.closed' && notice.terminal === this.#id) {
      if (notice.labs) this.#changeLab(notice.labs, notice.why);
      else this.#closed(notice.why);
    }
  }

  #write(data: string): void {
    this.xterm.write(data, () => {
      engine().tell({ kind: 'terminal.ack', terminal: this.#id, characters: data.length });
      if (this.#entered && !this.#webgl) layOutEarly(this.xterm);
      this.#entered = false;
      if (this.#id === FIRST_TERMINAL.id) afterPaint(firstPromptIsPast);
      this.#seePrompt();
    });
    if (!this.#visible) {
      const { unseen } = useSession.getState();
      if (!unseen.has(this.#machine)) useSession.setState({ unseen: new Set([...unseen, this.#machine]) });
    }
  }

  /** Another lab's machine comes: its screen is another one. */
  #changeLab({ from, to }: { from: string | null; to: string | null }, why: CloseReason): void {
    this.offer(null);
    screens.keep(this.#machine, this.#screen, from);
    this.xterm.reset();
    const words = getMessages().terminal;
    if (why === 'lab') this.#restoreScreen(screens.find(this.#machine, to), words.returned);
    else this.xterm.write(`\x1b[90m${words.replaced}\x1b[0m\r\n`);
    this.#connection = 'none';
    this.connect();
  }

  #closed(why: CloseReason): void {
    this.offer(null);
    const words = getMessages().terminal;
    const text = why === 'exit' ? words.ended : why === 'power' ? words.lostPower : words.replaced;
    // Leaves full-screen and raw modes of a program that is gone, then says in grey what happened. Leaving a screen that
    // isn't there would bring back a cursor of long ago, and the words would cover the text.
    const leave = this.xterm.buffer.active.type === 'alternate' ? '\x1b[?1049l' : '';
    this.xterm.write(`${leave}\x1b[?2004l\x1b[?25h\x1b[0m\r\n\x1b[90m${text}\x1b[0m\r\n`);
    this.#connection = why === 'exit' ? 'ended' : 'none';
    if (why === 'replaced') this.connect();
  }

  #focused(): void {
    if (useSession.getState().activeMachine !== this.#machine) useSession.setState({ activeMachine: this.#machine });
  }

  /** Keys that the page keeps from the terminal. */
  #mayPass(event: KeyboardEvent): boolean {
    // xterm has the character already. Left to the browser it would also be put into the hidden text field, which only
    // screen readers need: for a changed page browsers make a frame first, and the engine's answer would wait for it.
    if (event.type === 'keypress' && !this.xterm.options.screenReaderMode) event.preventDefault();
    if (event.type !== 'keydown' || event.isComposing) return true;
    const control = event.ctrlKey && !event.altKey && !event.metaKey;
    const key = event.key.toLowerCase();
    if (control && !event.shiftKey && key === 'c' && this.xterm.hasSelection()) return this.#copy(event);
    if (control && event.shiftKey && key === 'c') return this.#copy(event);
    if (event.metaKey && key === 'c' && this.xterm.hasSelection()) return this.#copy(event);
    // The browser's own paste event follows; xterm must not send ^V.
    if ((control && key === 'v') || (event.shiftKey && event.key === 'Insert')) return false;
    // The page's keys; Ctrl+K belongs to readline inside a terminal, so the palette has Ctrl+Shift+K there.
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

  #pasted(event: ClipboardEvent): void {
    event.preventDefault();
    event.stopPropagation();
    const text = event.clipboardData?.getData('text/plain') ?? '';
    if (text !== '') this.paste(text);
  }

  async #startWebgl(): Promise<void> {
    if (this.#webgl || !this.#visible || !graphicsAreFast()) return;
    try {
      const { WebglAddon } = await import('@xterm/addon-webgl');
      if (!this.#visible || this.#webgl) return;
      const addon = new WebglAddon();
      addon.onContextLoss(() => {
        this.#drawBy(null);
        this.fit();
      });
      this.xterm.loadAddon(addon);
      this.#drawBy(addon);
      this.fit();
    } catch {
      this.#drawBy(null); // no WebGL 2 here: the DOM renderer stays
    }
  }

  /** Takes another WebGL context, or none: then the page's own elements are the screen. */
  #drawBy(webgl: { dispose(): void } | null): void {
    this.#webgl?.dispose();
    this.#webgl = webgl;
    this.xterm.options.cursorBlink = webgl !== null && mayBlink();
  }
}
