import { weakMemoize } from '../../kernel/memoize';
import { MissingParsersError } from '../../lab/effects/parsers/installed';
import type { Process } from '../../shell/process';
import type { ProcessTable } from '../../shell/table';
import { deviceOf, type TerminalDevice } from '../../shell/tty';
import type { CommandView } from '../../views/command-view';
import type { HistoryEntry } from '../../world/history';
import type { World } from '../../world/world';
import type { Change } from '../timeline/command-steps';
import type { TypedLine } from './command-effects';

const KEPT_MAX = 500;

interface EndedLine extends TypedLine {
  /** The newest history entry at its end, by which a world shows that the line is part of its past. */
  readonly mark: HistoryEntry | undefined;
  readonly typed: RunningLine;
  /** Its view with the cluster's reactions, which lasts until the history grows. */
  shown?: { readonly history: World['history']; readonly view: CommandView | undefined };
}

interface RunningLine {
  readonly machine: string;
  readonly text: string;
  readonly terminal: TerminalDevice | null;
  hasChanged: boolean;
}

const asEarlier = weakMemoize((view: CommandView): CommandView => ({ ...view, isEarlier: true }));

/** Keeps the lines typed in the terminals and their effects, outside the world. */
export class TypedLines {
  readonly #changed: () => void;
  readonly #onError: (error: unknown) => void;
  readonly #running = new Set<RunningLine>();
  #ended: EndedLine[] = [];
  #nextId = 1;
  #lastTyped: RunningLine | undefined;
  #effects: typeof import('./command-effects') | undefined;
  #isLoading = false;

  /** `changed` is called when the same world now yields a fuller view. */
  constructor(changed: () => void, onError: (error: unknown) => void) {
    this.#changed = changed;
    this.#onError = onError;
  }

  /** Follows another simulation. After an undo, the lines that led to its world stay. */
  watch(table: ProcessTable): void {
    const { history } = table.runtime.world;
    const isInPast = ({ mark }: EndedLine) =>
      !!mark && JSON.stringify(history.findLast(({ id }) => id === mark.id)) === JSON.stringify(mark);
    this.#ended = this.#ended.slice(0, this.#ended.findLastIndex(isInPast) + 1);
    this.#running.clear();

    table.onTyped = (shell, text) => this.#begin(shell, text.trim(), false);
    // A change is reported for the shell's line, so each line of targetcli has to be compared.
    table.onSubcommand = (program, text) => (program.stdin.isTerminal ? this.#begin(program, text, true) : () => {});
  }

  /** Only a line that has changed something itself has effects, since the cluster goes on working while the user looks at it. */
  noteChange({ machine, line }: Change): void {
    for (const running of this.#running)
      if (running.machine === machine && running.text === line) running.hasChanged = true;
  }

  /** Oldest first. `labText` gives the Markdown of the open lab. */
  views(world: World, labText: () => string): CommandView[] {
    this.#completeAll(labText);
    return this.#ended.flatMap((line) => this.#viewOf(line, world) ?? []);
  }

  latest(world: World, labText: () => string): CommandView | null {
    const last = this.#ended.at(-1);
    if (!last?.view) this.#completeAll(labText);

    const view = last && this.#viewOf(last, world);
    if (!view) return null;

    return last?.typed === this.#lastTyped ? view : asEarlier(view);
  }

  #viewOf(line: EndedLine, world: World): CommandView | undefined {
    if (line.view && line.shown?.history !== world.history)
      line.shown = { history: world.history, view: this.#effects?.withReactions(line, world) };

    return line.shown?.view;
  }

  #begin(process: Process, text: string, hasChanged: boolean): () => void {
    const { machineName: machine, world: before } = process;
    const entry = before.history.findLast(({ kind }) => kind === 'command.typed');
    const firstId = this.#nextId;
    const terminal = deviceOf(process.tty);

    // A line such as `targetcli` has only opened this shell. Its end would hide the effects of the last line in it.
    for (const outer of this.#running) if (terminal && outer.terminal === terminal) this.#running.delete(outer);

    const running = { machine, text, terminal, hasChanged };
    this.#running.add(running);
    this.#lastTyped = running;

    return () => {
      if (!this.#running.delete(running)) return;

      const after = process.world;
      const change = running.hasChanged ? { before, after } : undefined;
      const meanwhile = this.#ended.filter(({ id }) => id >= firstId);
      // Its own lines have told everything, and the last of them, the save on exit, should stay in view.
      if (text === 'targetcli' && meanwhile.some((line) => line.machine === machine)) return;

      this.#ended.push({
        id: this.#nextId++,
        machine,
        text,
        run: entry?.time === before.now ? { entry: entry.id, end: after.now } : undefined,
        change,
        meanwhile,
        typed: running,
        mark: after.history.at(-1),
      });
      if (this.#ended.length > KEPT_MAX) this.#ended.shift();
    };
  }

  #completeAll(labText: () => string): void {
    for (const [at, line] of this.#ended.entries()) {
      if (!line.view) this.#complete(line, at, labText);
      // It waits for a download, and lines are described in order.
      if (!line.view) return;
    }
  }

  #complete(line: EndedLine, at: number, labText: () => string): void {
    if (!this.#effects) {
      void this.#load();
      return;
    }

    try {
      line.view = this.#effects.commandViewOf(line, this.#ended.slice(0, at), labText());
    } catch (error) {
      if (error instanceof MissingParsersError) {
        void this.#load({ withParsers: true });
        return;
      }

      // The rest of the view must go on, and the error must not come again with every update.
      line.view = {
        id: line.id,
        machine: line.machine,
        line: line.text,
        hasChanged: !!line.change,
        effects: [],
        omitted: 0,
        meantFor: [],
      };
      this.#onError(error);
    }
    line.change = undefined;
    line.meanwhile = [];
  }

  async #load({ withParsers = false } = {}): Promise<void> {
    if (this.#isLoading) return;

    this.#isLoading = true;
    try {
      this.#effects = await import('./command-effects');
      if (withParsers) await import('../../lab/effects/facts');
    } finally {
      this.#isLoading = false;
    }
    this.#changed();
  }
}
