import type { SerializeAddon } from '@xterm/addon-serialize';
import type { Terminal } from '@xterm/xterm';
import { getMessages } from '../../messages';
import { afterFirstScreen } from '../state/first-screen';
import { editorTexts, hasUnsavedInput, useTab } from '../state/saving';
import { screens } from './screens';
import type { SessionNotes } from './session-notes';

/** Number of scrollback lines restored after a reload. */
const SAVED_LINES = 200;
/** Unlike `xterm.reset()`, it takes effect after whatever is still being written. */
const FULL_RESET = '\x1bc';

/** A grey line that explains why a new session starts. */
export const noteLine = (text: string): string => `\x1b[0m\r\n\x1b[90m${text}\x1b[0m\r\n`;

/** What the next visit should know: that saving had failed, or where an editor's text is. */
function closingNote(): string {
  const t = getMessages().terminal;
  if (hasUnsavedInput()) return noteLine(t.unsaved);

  const commands = editorTexts()?.flatMap((command) => command?.replace(/\p{Cc}/gu, '?') ?? []) ?? [];
  return commands.map((command) => noteLine(t.recover(command))).join('');
}

/** Keeps one screen of a terminal for each lab and cluster, also across reloads. */
export class SavedScreen {
  readonly #xterm: Terminal;
  readonly #machine: string;
  #serializer: SerializeAddon | null = null;
  #isKept = false;
  /** The lab or cluster whose screen is shown; undefined before the first. */
  #lab: string | null | undefined;
  #activity: string | null = null;

  constructor(xterm: Terminal, machine: string) {
    this.#xterm = xterm;
    this.#machine = machine;
  }

  /** Starts saving. */
  async keep(): Promise<void> {
    if (this.#isKept) return;
    this.#isKept = true;
    await afterFirstScreen;
    const { SerializeAddon } = await import('@xterm/addon-serialize');
    this.#serializer = new SerializeAddon();
    this.#xterm.loadAddon(this.#serializer);

    const save = () => this.#save(this.#lab, closingNote());
    addEventListener('pagehide', save);
    // The screen goes to the other tab with the work, and from then on this one's is out of date.
    useTab.subscribe((tab) => {
      if (tab !== 'handed-over') return;
      save();
      removeEventListener('pagehide', save);
    });
  }

  /** Whether it shows this work already. */
  isOf(lab: string | null, activity: string | null): boolean {
    return this.#lab === lab && this.#activity === activity;
  }

  /** Shows the screen of `lab`, followed by a note. In a replaced world, another activity's screen begins empty, unless it `goesOn`. */
  show(
    lab: string | null,
    activity: string | null,
    { replaced: note, returned, reloaded }: SessionNotes,
    goesOn = false,
  ): void {
    const left = this.#lab;
    // The studio's and embedded clusters have no id.
    const isOtherCluster = lab === null && left === null && activity !== this.#activity;
    this.#lab = lab;
    this.#activity = activity;
    const added = screens.takeAdded(lab, this.#machine);
    const isCarried = goesOn && left !== undefined && left !== lab;
    if (isCarried) this.#xterm.write('', () => this.#save(left));
    if (isCarried || (left === lab && !isOtherCluster && !added)) {
      if (note !== null) this.#xterm.write(noteLine(note));
      return;
    }
    if (left !== undefined) {
      if (left !== lab || !added) this.#xterm.write('', () => this.#save(left));
      this.#xterm.write(FULL_RESET);
    }
    const screen = lab === null ? null : screens.load(lab, this.#machine);
    if (added) this.#xterm.write(added + noteLine(note ?? returned));
    else if (note !== null) this.#xterm.write(noteLine(note).replace('\r\n', ''));
    else if (screen) this.#xterm.write(screen + noteLine(left === undefined ? reloaded : returned));
  }

  /** Saves the screen now, instead of when it is left. */
  save(): void {
    this.#save(this.#lab);
  }

  /** Wipes the screen without saving it, if it is that of such a lab. */
  discard(isDiscarded: (lab: string | null) => boolean): boolean {
    if (this.#lab === undefined || !isDiscarded(this.#lab)) return false;

    this.#xterm.write(FULL_RESET);
    return true;
  }

  #save(lab: string | null | undefined, note = ''): void {
    const screen = this.#serializer?.serialize({ scrollback: SAVED_LINES, excludeAltBuffer: true, excludeModes: true });
    if (!lab || screen === undefined) return;

    // A lone prompt is nothing to resume. The user may never have seen this terminal.
    const { baseY, cursorY } = this.#xterm.buffer.normal;
    const isUnused = baseY + cursorY === 0;
    if (isUnused && screens.isAdded(lab, this.#machine)) return;
    screens.save(lab, this.#machine, isUnused ? note : screen + note);
  }
}
