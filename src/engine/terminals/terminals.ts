import type { TerminalReader } from '../../shell/terminal';
import type { SimulationPort, TerminalPort, TerminalState } from '../ports';
import { OutputBuffer } from './output';
import type { TerminalNotice } from './output-gate';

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

  constructor(emit: (notice: TerminalNotice) => void) {
    this.#emit = emit;
  }

  open(
    simulation: Pick<SimulationPort, 'openTerminal'>,
    terminal: number,
    machine: string,
    columns: number,
    rows: number,
  ): void {
    this.close(terminal);
    let entry: OpenTerminal | null = null;
    const early: string[] = [];
    const port = simulation.openTerminal(machine, columns, rows, {
      output: (data) => (entry ? entry.output.write(data) : early.push(data)),
      offer: (offer) => this.#emit({ kind: 'terminal.offer', terminal, offer }),
    });
    const output = new OutputBuffer(
      (data) => this.#emit({ kind: 'terminal.output', terminal, data }),
      (paused) => port.pauseOutput(paused),
    );
    entry = { port, output };
    this.#open.set(terminal, entry);
    for (const data of early) output.write(data);
  }

  close(terminal: number): void {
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
  flush(isRunning: (machine: string) => boolean): void {
    for (const [terminal, entry] of this.#open) {
      entry.output.flush();
      this.#reportReader(terminal, entry);
      entry.hasPrompted ||= entry.port.state === 'prompt';
      if (entry.port.state !== 'closed') continue;
      this.#open.delete(terminal);
      this.#emit({ kind: 'terminal.closed', terminal, why: isRunning(entry.port.machine) ? 'exit' : 'power' });
    }
  }

  #reportReader(terminal: number, entry: OpenTerminal): void {
    const { reader = null } = entry.port;
    if (reader === (entry.reader ?? null)) return;

    entry.reader = reader;
    this.#emit({ kind: 'terminal.reader', terminal, reader });
  }

  /** Whether a shell has yet to show its first prompt. */
  get isLoggingIn(): boolean {
    return [...this.#open.values()].some(({ port, hasPrompted }) => !hasPrompted && port.state === 'work');
  }

  get states(): TerminalState[] {
    return [...this.#open.values()].map((entry) => entry.port.state);
  }

  /** The running commands that aren't blocked on output. The clock fast-forwards for these. */
  get working(): Pick<TerminalPort, 'machine' | 'command' | 'blockedSince'>[] {
    return [...this.#open.values()]
      .filter((entry) => entry.port.state === 'work' && !entry.output.paused)
      .map(({ port }) => port);
  }
}
