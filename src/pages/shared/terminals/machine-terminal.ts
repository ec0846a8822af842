import { FitAddon } from '@xterm/addon-fit';
import { Unicode11Addon } from '@xterm/addon-unicode11';
import { Terminal } from '@xterm/xterm';
import { PASTE_END, PASTE_START } from '../../../shell/readline/keys';
import type { Offer } from '../../../shell/tty';
import { getMessages } from '../../messages';
import { FIRST_TERMINAL } from '../state/engine';
import { afterFirstScreen, endFirstScreen, useIsPastFirstScreen } from '../state/first-screen';
import { sessionActions, useSession } from '../state/session';
import { useSettings } from '../state/settings';
import { showError } from '../state/show-error';
import { installCursorBlink, mayBlink } from './blink';
import { copyText } from './clipboard';
import { hasKeptKeys, keepKey, keepKeysForCommand, takeKeptKeys } from './kept-keys';
import { mayTakeKeptKeys } from './key-recipient';
import { markUsed } from './last-used';
import { isPasteKey } from './paste-key';
import { machineInPrompt, withoutPrompts } from './pasted-prompts';
import { renderEarly } from './render-early';
import { ShellConnection } from './shell-connection';
import { StickyControl } from './sticky-control';
import { type TerminalName, terminalKey, terminalLabel } from './terminal-name';
import { TERMINAL_FONT, TERMINAL_THEME } from './theme';
import { Typist } from './typist';
import { hasHardwareWebgl } from './webgl-support';
import { forwardWebKitHangul } from './webkit-hangul';

const SCROLLBACK_LINES = 2_000;
/** Added to the font size because the WebGL renderer rounds the cell width down, and 6.999 px would become 6. */
const SIZE_MARGIN = 0.02;
/** Creating a WebGL context is slow, so it is postponed until well after the first prompt. */
const WEBGL_AFTER_MS = 3_000;

/** Counts the inputs that went to several terminals. */
let lastStroke = 0;

/**
 * One terminal of a machine. It lives outside React for the lifetime of the page. Panels adopt its DOM node, so the
 * screen and scrollback survive layout changes.
 */
export class MachineTerminal {
  readonly element: HTMLDivElement;
  readonly xterm: Terminal;
  readonly id: number;
  readonly typist: Typist;
  readonly name: TerminalName;
  readonly #fit = new FitAddon();
  readonly #shell: ShellConnection;
  #opened = false;
  #isClosed = false;
  #focusWanted = false;
  /** Keys that were pressed after text that waits for a new shell, and must not overtake it. */
  #keysAfterText = '';
  #visible = false;
  #isRendered = true;
  #webgl: { dispose(): void } | null = null;
  /** Whether the user has typed here since the current lab was opened. */
  hasUserInput = false;
  /** Set by the panel: asks the user to confirm a multi-line paste. */
  confirmPaste: (text: string) => void = (text) => this.xterm.paste(text);
  /** Set by the panel: opens the search of the scrollback. */
  search: () => void = () => {};
  readonly control = new StickyControl();
  /** True between pressing Enter and the first output. */
  #awaitingOutput = false;
  /** Set by the panel: shows a corrected command line, for example for one typed in Hangul mode. Null hides it. */
  offer: (offer: Offer | null) => void = () => {};
  /** The terminals that share the user's keys, this one among them. Null while each has its own. */
  group: readonly MachineTerminal[] | null = null;

  constructor(id: number, name: TerminalName) {
    this.id = id;
    this.name = name;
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
    this.typist = new Typist(this.xterm, () => this.#canPaste);
    this.xterm.loadAddon(this.#fit);
    this.xterm.loadAddon(new Unicode11Addon());
    this.xterm.unicode.activeVersion = '11';
    this.xterm.onData((data) => this.#handleInput(data));
    this.xterm.attachCustomKeyEventHandler((event) => this.#filterKey(event));
    this.element.addEventListener('paste', (event) => this.#handlePaste(event), { capture: true });
    forwardWebKitHangul(this.element, (keys) => this.xterm.input(keys));
    this.element.addEventListener('focusin', () => this.#handleFocus());
    this.#shell = new ShellConnection(id, name, this.xterm, {
      written: () => this.#handleOutput(),
      prompted: () => this.#handlePrompt(),
      closing: () => this.#handleClosing(),
      offer: (offer) => this.offer(offer),
      reader: (reader) => this.typist.setReader(reader),
    });
  }

  get selection(): string {
    return this.xterm.getSelection();
  }

  /** Moves the terminal into `panel` and resizes it to fit. */
  attach(panel: HTMLElement): void {
    const focused = this.element.contains(document.activeElement);
    this.#isClosed = false;
    if (this.element.parentElement !== panel) panel.append(this.element);
    if (!this.#opened) {
      this.xterm.open(this.element);
      this.xterm.textarea?.setAttribute('aria-label', getMessages().terminal.title(terminalLabel(this.name)));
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
      if (this.#focusWanted || (hasKeptKeys() && mayTakeKeptKeys(this.name.machine, useSession.getState())))
        this.focus();
      const isLoading = !useIsPastFirstScreen.getState() || performance.now() < WEBGL_AFTER_MS;
      void afterFirstScreen.then(() => setTimeout(() => void this.#startWebgl(), isLoading ? WEBGL_AFTER_MS : 0));
      const { unseen } = useSession.getState();
      if (unseen.has(terminalKey(this.name))) {
        sessionActions.setUnseen(new Set([...unseen].filter((key) => key !== terminalKey(this.name))));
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

  /** Opens a shell if the machine is running and none is open. The first terminal doesn't wait for its panel. */
  connect(): void {
    if (this.#isClosed || (!this.#opened && this.id !== FIRST_TERMINAL.id)) return;
    this.#shell.connect();
    if (this.element.contains(document.activeElement)) this.#takeKeptKeys();
    this.#typePendingText();
  }

  saveScreen(): void {
    this.#shell.screen.save();
  }

  /** Hangs up the shell and wipes the screen. The next panel that shows this terminal gets a new shell. */
  close(): void {
    this.#isClosed = true;
    this.hasUserInput = false;
    this.cancelTyping();
    this.#shell.hangUp().catch(showError);
  }

  /** Opens another shell if the user has left the last one. */
  reopen(): void {
    this.#shell.reopen();
  }

  /** Whether a program, or a shell on another machine, would get what is typed. */
  get isBusy(): boolean {
    return this.#shell.isReady && !this.typist.isAtOwnPrompt;
  }

  /** Wipes the screen without saving it, if it is that of `lab`. */
  discardScreen(isDiscarded: (lab: string | null) => boolean): void {
    this.#shell.discardScreen(isDiscarded);
  }

  /** Focuses the terminal. If it is detached or hidden, it takes focus as soon as it becomes visible. */
  focus(): void {
    this.xterm.focus();
    this.#focusWanted = !this.element.contains(document.activeElement);
  }

  /** Puts text on the command line without running it, waiting for the prompt if necessary. */
  type(text: string): void {
    this.#shell.reopen();
    this.#keysAfterText = '';
    // The Enter that follows goes to the others too, and would run what was half typed there.
    for (const other of this.group ?? []) if (other !== this) other.typist.eraseLine();
    this.typist.type(text.replace(/\n+$/, ''));
    this.#typePendingText();
    this.focus();
    if (this.#focusWanted && this.#shell.isRunning) keepKeysForCommand();
  }

  /** Drops the text that waits for the prompt, and the keys behind it. */
  cancelTyping(): void {
    this.typist.cancel();
    this.#keysAfterText = '';
  }

  /** The first terminal's shell can be ready before its panel, and xterm can't paste until it is opened. */
  get #canPaste(): boolean {
    return this.#shell.isReady && this.#opened;
  }

  #typePendingText(): void {
    if (!this.#canPaste) return;

    const keys = this.#keysAfterText;
    this.#keysAfterText = '';
    if (keys !== '') this.typist.typeNow();
    else this.typist.update();
    if (keys !== '') this.#send(keys);
  }

  paste(text: string): void {
    if (this.#wouldRun(text)) this.confirmPaste(text);
    else if (this.#isAtPrompt && withoutPrompts(text, this.name.machine) !== text) this.#pasteCommands(text);
    else this.xterm.paste(text);
  }

  /** Each terminal that shares the keys gets the commands for its own machine. */
  #pasteCommands(block: string): void {
    this.xterm.scrollToBottom();
    const machines = this.group?.map(({ name }) => name.machine);
    for (const terminal of this.group ?? [this]) {
      const commands = withoutPrompts(block, terminal.#promptingMachine, machines);
      terminal.#sendHere(PASTE_START + commands.replaceAll('\n', '\r') + PASTE_END);
    }
  }

  /** After `ssh`, only the prompt tells which machine would run a command. */
  get #promptingMachine(): string | undefined {
    if (this.typist.isAtOwnPrompt) return this.name.machine;

    const { active } = this.xterm.buffer;
    return machineInPrompt(active.getLine(active.baseY + active.cursorY)?.translateToString() ?? '');
  }

  /** An editor turns on bracketed paste too. */
  get #isAtPrompt(): boolean {
    return this.xterm.modes.bracketedPasteMode && this.xterm.buffer.active.type === 'normal';
  }

  /** Several lines run without Enter unless bracketed paste is on. It is off while a command runs. */
  #wouldRun(text: string): boolean {
    return !this.xterm.modes.bracketedPasteMode && /[\r\n]/.test(text.replace(/[\r\n]+$/, ''));
  }

  setFontSize(size: number): void {
    this.xterm.options.fontSize = size + SIZE_MARGIN;
    this.fit();
  }

  /** Makes xterm measure its cells again after a font has loaded. */
  remeasure(): void {
    // Only a change of the option does that, so it alternates between two names for the same fonts.
    const { options } = this.xterm;
    options.fontFamily = options.fontFamily === TERMINAL_FONT ? `${TERMINAL_FONT}, monospace` : TERMINAL_FONT;
    this.fit();
  }

  setScreenReader(on: boolean): void {
    this.xterm.options.screenReaderMode = on;
  }

  /** Sends a key from the touch toolbar. */
  press(data: string): void {
    this.#handleInput(data);
  }

  #handleInput(typed: string): void {
    const data = this.control.apply(typed);
    if (useSession.getState().entering) keepKey(data);
    else this.#send(data);
  }

  #send(data: string): void {
    // A command that is typed for the user is meant for the machine that it names.
    const group = this.typist.isTyping ? null : this.group;
    const stroke = group ? ++lastStroke : undefined;
    for (const terminal of group ?? [this]) terminal.#sendHere(data, stroke);
  }

  #sendHere(data: string, stroke?: number): void {
    this.offer(null);
    this.hasUserInput = true;
    this.#awaitingOutput = data === '\r';
    if (this.typist.isWaiting && this.#shell.isRunning && !this.#canPaste) this.#keysAfterText += data;
    else if (!this.#shell.isRunning || this.typist.passes(data)) this.#shell.send(data, stroke);
  }

  #takeKeptKeys(): void {
    if (useSession.getState().entering || !this.#shell.isRunning) return;
    const keys = takeKeptKeys();
    if (keys !== '') this.#send(keys);
  }

  #handlePrompt(): void {
    this.#typePendingText();
    endFirstScreen();
  }

  /** Lines that waited for a command to end aren't meant for the next shell. */
  #handleClosing(): void {
    if (this.#canPaste) this.cancelTyping();
  }

  #handleOutput(): void {
    if (this.#awaitingOutput && !this.#webgl) renderEarly(this.xterm);
    this.#awaitingOutput = false;
    this.#typePendingText();

    const { unseen } = useSession.getState();
    // The first prompt of a terminal that was never used is no news.
    if (this.hasUserInput && !this.#visible && !unseen.has(terminalKey(this.name)))
      sessionActions.setUnseen(new Set([...unseen, terminalKey(this.name)]));
  }

  #handleFocus(): void {
    markUsed(this.name);
    if (useSession.getState().activeMachine !== this.name.machine) sessionActions.activateMachine(this.name.machine);
    this.#takeKeptKeys();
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
    if (isPasteKey(event, this.xterm)) return false;
    if (event.code === 'KeyF' && (event.metaKey || (control && event.shiftKey))) return this.#search(event);
    // Page shortcuts. Ctrl+K belongs to readline in a terminal, so the palette uses Ctrl+Shift+K here.
    if (control && event.shiftKey && (key === 'k' || key === 'z')) return false;
    if (event.altKey && !event.ctrlKey && /^(Digit[0-9]|Key[PLMW])$/.test(event.code)) return false;
    if (control && event.key === 'F6') return false;
    return true;
  }

  #search(event: KeyboardEvent): false {
    event.preventDefault();
    this.search();
    return false;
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
