import type { Terminal } from '@xterm/xterm';
import type { EngineNotice } from '../../../engine/protocol';
import { entryOf } from '../../../kernel/records';
import type { TerminalReader } from '../../../shell/terminal';
import type { Offer } from '../../../shell/tty';
import { getMessages } from '../../messages';
import { engine, FIRST_TERMINAL, takeFirstTerminal } from '../state/engine';
import { isCarriedOn, isFromFile } from '../state/entry';
import { useSession } from '../state/session';
import { OutputPacer } from './output-pacer';
import { noteLine, SavedScreen } from './saved-screen';
import { screenOwner } from './screens';
import { sessionNotes } from './session-notes';
import { type TerminalName, terminalKey } from './terminal-name';

/** A shell that shows no prompt, such as one whose profile asks a question, gets the waiting keys after this long. */
const PROMPT_TIMEOUT_MS = 3_000;

type CloseReason = Extract<EngineNotice, { kind: 'terminal.closed' }>['why'];

interface ShellEvents {
  /** Output has been written to the screen. */
  written(): void;
  /** The shell is ready for input. */
  prompted(): void;
  /** The shell is ending while its world goes on. */
  closing(): void;
  offer(offer: Offer | null): void;
  reader(reader: TerminalReader): void;
}

/** Connects a terminal's screen to a shell in the engine, and to the next one when the world is replaced. */
export class ShellConnection {
  readonly screen: SavedScreen;
  readonly #id: number;
  readonly #machine: string;
  readonly #xterm: Terminal;
  readonly #events: ShellEvents;
  readonly #output = new OutputPacer((data) => this.#write(data));
  #state: 'none' | 'opening' | 'starting' | 'ready' | 'ended' = 'none';
  /** Keys that wait for the prompt. */
  #typedAhead: string[] = [];
  /** Notices that wait for the end of an entry. */
  #held: EngineNotice[] = [];
  /** Whether the last shell ended because its world was replaced. */
  #isReplaced = false;
  /** Whether the world was replaced while there was no shell to end, as on a machine that is off. */
  #isReplacedUnseen = false;
  /** Output that was on its way when the terminal was closed is dropped. */
  #isHungUp = false;
  #promptTimeout: ReturnType<typeof setTimeout> | undefined;

  constructor(id: number, name: TerminalName, xterm: Terminal, events: ShellEvents) {
    this.#id = id;
    this.#machine = name.machine;
    this.#xterm = xterm;
    this.#events = events;
    this.screen = new SavedScreen(xterm, terminalKey(name));
    xterm.onResize(() => {
      if (this.#state === 'starting' || this.#state === 'ready') this.#sendSize();
    });
    engine().listen((notice) => {
      // One that takes long is only announced, and may fail.
      if (notice.kind === 'world.changing' && !notice.takesLong)
        this.#isReplacedUnseen ||= this.#state === 'none' && !this.#isHungUp;
      if (!('terminal' in notice) || notice.terminal !== id || this.#isHungUp) return;
      if (useSession.getState().entering) this.#held.push(notice);
      else this.#receive(notice);
    });
  }

  get isReady(): boolean {
    return this.#state === 'ready' && !useSession.getState().entering;
  }

  /** A playback shows a copy's machines. The engine then decides, by refusing a shell on one that is off. */
  get isRunning(): boolean {
    const { playback, machines } = useSession.getState().view;
    return playback !== null || entryOf(machines, this.#machine)?.power === 'running';
  }

  /** Catches up with the current world, and opens a shell if the machine is running and none is open. */
  connect(): void {
    if (useSession.getState().entering) return;
    // The shell that was opened at launch has already printed, and the saved screen belongs above that.
    if (this.#state === 'none') this.#showScreen();
    for (const notice of this.#held.splice(0)) this.#receive(notice);
    this.#showScreen();
    if (this.#state !== 'none') return;
    if (this.isRunning) void this.#open();
    else this.#typedAhead = [];
  }

  /** Ends the shell, with whatever runs in it, and wipes the screen. */
  async hangUp(): Promise<void> {
    clearTimeout(this.#promptTimeout);
    this.#state = 'none';
    this.#isHungUp = true;
    this.#typedAhead = [];
    this.#held = [];
    this.#events.reader(null);
    this.discardScreen(() => true);
    await engine().ask('terminal.close', { terminal: this.#id });
  }

  /** Opens another shell after the user has left one. */
  reopen(): void {
    if (this.#state !== 'ended') return;
    this.#state = 'none';
    this.connect();
  }

  /** `stroke` is the same for all terminals that get these keys at once. */
  send(data: string, stroke?: number): void {
    if (this.#state === 'ready') engine().tell({ kind: 'terminal.input', terminal: this.#id, data, stroke });
    else if (this.#state === 'ended' && data === '\r') this.reopen();
    else if (this.#state !== 'ended' && this.isRunning) this.#typedAhead.push(data);
  }

  discardScreen(isDiscarded: (lab: string | null) => boolean): void {
    // Held output would otherwise be painted on the wiped screen.
    this.#output.flush();
    if (!this.screen.discard(isDiscarded)) return;

    const lastClose = this.#held.findLastIndex(({ kind }) => kind === 'terminal.closed');
    this.#held = this.#held.filter(({ kind }, at) => at > lastClose || kind !== 'terminal.output');
  }

  #showScreen(): void {
    const { view, activity } = useSession.getState();
    const owner = screenOwner(view);
    const isReplaced = this.#isReplaced || (this.#isReplacedUnseen && this.screen.isOf(owner, activity));
    this.#isReplaced = false;
    this.#isReplacedUnseen = false;
    this.screen.show(owner, activity, sessionNotes(isReplaced, this.isRunning), isCarriedOn());
  }

  async #open(): Promise<void> {
    this.#state = 'opening';
    this.#isHungUp = false;
    const isOpen = this.#id === FIRST_TERMINAL.id && (await takeFirstTerminal());
    const { columns, rows } = isOpen ? FIRST_TERMINAL : { columns: this.#xterm.cols, rows: this.#xterm.rows };
    const opening = { terminal: this.#id, machine: this.#machine, columns, rows };
    let isWatching: boolean;
    try {
      isWatching = !isOpen && (await engine().ask('terminal.open', opening));
    } catch {
      // The machine has stopped meanwhile, or the lab locks its terminal.
      this.#state = 'none';
      this.#typedAhead = [];
      return;
    }
    if (this.#isHungUp) return;
    this.#state = 'starting';
    if (this.#xterm.cols !== columns || this.#xterm.rows !== rows) this.#sendSize();
    this.#promptTimeout = setTimeout(() => this.#becomeReady(), isWatching ? 0 : PROMPT_TIMEOUT_MS);
    this.#xterm.write('', () => this.#detectPrompt());
  }

  #sendSize(): void {
    const { cols, rows } = this.#xterm;
    engine().tell({ kind: 'terminal.resize', terminal: this.#id, columns: cols, rows });
  }

  /** The shell turns on bracketed paste mode when it starts reading a line. */
  #detectPrompt(): void {
    if (this.#state === 'starting' && this.#xterm.modes.bracketedPasteMode) this.#becomeReady();
  }

  #becomeReady(): void {
    clearTimeout(this.#promptTimeout);
    this.#state = 'ready';
    // In one piece, so that the Enter still finds the shell at its prompt, and makes an undo step.
    if (this.#typedAhead.length > 0) this.send(this.#typedAhead.splice(0).join(''));
    this.#events.prompted();
    void this.screen.keep();
  }

  #receive(notice: EngineNotice): void {
    if (notice.kind === 'terminal.offer') this.#events.offer(notice.offer);
    else if (notice.kind === 'terminal.output') this.#output.write(notice.data);
    else if (notice.kind === 'terminal.reader') this.#events.reader(notice.reader);
    else if (notice.kind === 'terminal.closed') this.#close(notice.why);
    else if (notice.kind === 'terminal.unread' && this.#state === 'none') this.#typedAhead.push(notice.data);
  }

  #write(data: string): void {
    this.#xterm.write(data, () => {
      engine().tell({ kind: 'terminal.ack', terminal: this.#id, characters: data.length });
      this.#events.written();
      this.#detectPrompt();
    });
  }

  #close(why: CloseReason): void {
    if (why === 'exit' || why === 'power') this.#events.closing();
    this.#events.reader(null);
    this.#output.flush();
    this.#events.offer(null);
    clearTimeout(this.#promptTimeout);
    // If it is still unclaimed, the shell from the launch is the one that has ended.
    if (this.#id === FIRST_TERMINAL.id) void takeFirstTerminal();
    this.#state = why === 'exit' ? 'ended' : 'none';
    this.#isReplaced = why === 'replaced' || (why === 'lab' && isFromFile());
    // Resets the modes that the ended program may have set. Leave the alternate screen only if it is active: otherwise
    // xterm restores an old cursor position and the next note overwrites text.
    const leave = this.#xterm.buffer.active.type === 'alternate' ? '\x1b[?1049l' : '';
    const t = getMessages().terminal;
    const note = why === 'exit' ? noteLine(t.ended) : why === 'power' ? noteLine(t.lostPower) : '';
    this.#xterm.write(`${leave}\x1b[?2004l\x1b[?25h${note}`);
  }
}
