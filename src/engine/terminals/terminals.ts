import { entryOf } from '../../kernel/records';
import type { TerminalReader } from '../../shell/terminal';
import type { World } from '../../world/world';
import type { SimulationPort, TerminalEvents, TerminalPort, TerminalState } from '../ports';
import { OutputBuffer } from './output';
import type { TerminalNotice } from './output-gate';
import { Resumptions } from './resumptions';

interface OpenTerminal {
  /** `number` is its number in the input log. */
  readonly port: TerminalPort & { readonly number?: number };
  readonly output: OutputBuffer;
  hasPrompted?: boolean;
  /** As the page knows it. The page assumes that nobody reads after an Enter. */
  reader?: TerminalReader;
}

const INTERRUPT = '\x03';

/** The page's open terminals, by the ids that the page assigned. */
export class Terminals {
  readonly #open = new Map<number, OpenTerminal>();
  readonly #emit: (notice: TerminalNotice) => void;
  #lastStroke: number | undefined;
  #resumptions = new Resumptions();

  constructor(emit: (notice: TerminalNotice) => void) {
    this.#emit = emit;
  }

  /** Returns whether the terminal goes on with a watcher, and so shows no prompt yet. */
  open(
    simulation: Pick<SimulationPort, 'openTerminal'>,
    terminal: number,
    machine: string,
    columns: number,
    rows: number,
  ): boolean {
    if (this.#open.has(terminal)) this.close(terminal);
    const resumption = this.#resumptions.of(terminal, machine);
    let entry: OpenTerminal | null = null;
    const early: string[] = [];
    const events: TerminalEvents = {
      output: (data) => (entry ? entry.output.write(data) : early.push(data)),
      offer: (offer) => this.#emit({ kind: 'terminal.offer', terminal, offer }),
    };
    const port = simulation.openTerminal(machine, columns, rows, events, resumption);
    const output = new OutputBuffer(
      (data) => this.#emit({ kind: 'terminal.output', terminal, data }),
      (paused) => port.pauseOutput(paused),
    );
    entry = { port, output };
    this.#open.set(terminal, entry);
    for (const data of early) output.write(data);
    return resumption?.watcher !== undefined;
  }

  close(terminal: number): void {
    this.#resumptions.forget(terminal);
    const entry = this.#open.get(terminal);
    if (!entry) return;
    this.#open.delete(terminal);
    entry.port.close();
  }

  /** Drops every terminal because the world is being replaced. The page opens new ones. */
  dropAll(why: 'replaced' | 'lab'): void {
    for (const [terminal, entry] of this.#open) {
      entry.output.discard();
      entry.output.flush();
      this.#emit({ kind: 'terminal.closed', terminal, why });
    }
    this.#open.clear();
    this.#resumptions = new Resumptions();
  }

  /** Runs `replace`, which drops the terminals. When the page opens them again, they go on where they were. */
  carryOver(from: World, to: World, replace: () => void): void {
    const resumptions = this.#resumptions;
    this.#noteResumptions(from);
    replace();
    resumptions.moveTo(to);
    this.#resumptions = resumptions;
  }

  #noteResumptions({ machines }: World): void {
    for (const [terminal, { port }] of this.#open) {
      const machine = entryOf(machines, port.machine);
      // A shutdown ends the watcher before the terminal.
      if (machine?.power === 'running' && port.state !== 'closed')
        this.#resumptions.note(terminal, machine, port.resumption);
    }
  }

  /** Whether this input runs a command: Enter at a prompt. */
  startsCommand(terminal: number, data: string): boolean {
    return this.portOf(terminal)?.state === 'prompt' && /[\r\n]/.test(data);
  }

  /** Whether this input begins an undo step. Of the commands that one stroke starts on several terminals, the first does. */
  beginsStep(terminal: number, data: string, stroke?: number): boolean {
    if (!this.startsCommand(terminal, data) || (stroke !== undefined && stroke === this.#lastStroke)) return false;
    this.#lastStroke = stroke;
    return true;
  }

  input(terminal: number, data: string): void {
    const entry = this.#open.get(terminal);
    if (data.includes(INTERRUPT)) entry?.output.discard();
    if (entry && data.includes('\r')) entry.reader = null;
    if (entry) entry.port.input(data);
    else this.#emit({ kind: 'terminal.unread', terminal, data });
  }

  portOf(terminal: number): OpenTerminal['port'] | undefined {
    return this.#open.get(terminal)?.port;
  }

  resize(terminal: number, columns: number, rows: number): void {
    this.#open.get(terminal)?.port.resize(columns, rows);
  }

  ack(terminal: number, characters: number): void {
    this.#open.get(terminal)?.output.ack(characters);
  }

  /** Sends buffered output, and reports shells that have exited. */
  flush(world: World): void {
    this.#noteResumptions(world);
    for (const [terminal, entry] of this.#open) {
      entry.output.flush();
      this.#reportReader(terminal, entry);
      entry.hasPrompted ||= entry.port.state === 'prompt';
      if (entry.port.state !== 'closed') continue;
      this.#open.delete(terminal);
      const isRunning = entryOf(world.machines, entry.port.machine)?.power === 'running';
      if (isRunning) this.#resumptions.forget(terminal);
      else this.#resumptions.lose(terminal);
      this.#emit({ kind: 'terminal.closed', terminal, why: isRunning ? 'exit' : 'power' });
    }
  }

  #reportReader(terminal: number, entry: OpenTerminal): void {
    const { reader = null } = entry.port;
    if (reader === (entry.reader ?? null)) return;

    entry.reader = reader;
    this.#emit({ kind: 'terminal.reader', terminal, reader });
  }

  /** Whether a shell has yet to show its first prompt, or the watcher that it goes on with. */
  get isLoggingIn(): boolean {
    return [...this.#open.values()].some(
      ({ port, hasPrompted }) => !hasPrompted && (port.state === 'work' || port.state === 'realtime'),
    );
  }

  get states(): TerminalState[] {
    return [...this.#open.values()].map((entry) => entry.port.state);
  }

  /** Those whose foreground job wouldn't go on in another world. */
  get busy(): Pick<TerminalPort, 'machine' | 'command'>[] {
    return [...this.#open.values()].flatMap(({ port }) => {
      // A program that waits for keys, such as an editor, is no running command.
      const command = port.command || port.job?.program;
      return command && !port.resumption?.watcher ? { machine: port.machine, command } : [];
    });
  }

  /** The running commands that aren't blocked on output. The clock fast-forwards for these. */
  get working(): Pick<TerminalPort, 'machine' | 'command' | 'blockedSince'>[] {
    return [...this.#open.values()]
      .filter((entry) => entry.port.state === 'work' && !entry.output.paused)
      .map(({ port }) => port);
  }
}
