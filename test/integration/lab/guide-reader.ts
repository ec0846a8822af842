import { stripVTControlCharacters } from 'node:util';
import type { Command } from '../../../src/lab/format/text-notation';
import { TerminalSession } from '../../../src/shell/terminal';
import { Sandbox, STEP_LIMIT_MS } from '../../../src/simulation/scripts/sandbox';
import type { World } from '../../../src/world/world';

/** How long a quick reader takes to get to the next block of commands. */
const READING_MS = 3_000;
const BOOT_MS = 120_000;
const FAILURE_MARK = '[command failed]';

export interface Response {
  /** What appeared after Enter, without the echo of the command. */
  readonly output: string;
  /** Whether a command of the login shell ended with a status other than 0. */
  readonly hasFailed: boolean;
}

/** Pastes commands into one terminal for each machine, as the page does, so that targetcli or su stays open between blocks. */
export class GuideReader {
  readonly sandbox: Sandbox;
  readonly #terminals = new Map<string, TerminalSession>();
  readonly #screens = new Map<string, string>();

  constructor(world: World) {
    this.sandbox = new Sandbox(world, { turns: Number.POSITIVE_INFINITY });
  }

  async type({ machine, text }: Command): Promise<Response> {
    const output = await this.#enter(await this.#terminalOf(machine), text);
    await this.sandbox.wait(READING_MS);
    return { output, hasFailed: output.includes(FAILURE_MARK) };
  }

  /** Waits for a machine that is booting, as a reader would. False if it doesn't come up. */
  async awaitPrompt(machine: string): Promise<boolean> {
    const { runtime } = this.sandbox;
    const isUp = () => runtime.world.machines[machine]?.power === 'running';
    await runtime.run(runtime.world.now + BOOT_MS, isUp);
    if (isUp()) await this.#terminalOf(machine);
    return isUp();
  }

  async #terminalOf(machine: string): Promise<TerminalSession> {
    const open = this.#terminals.get(machine);
    if (open && open.state !== 'closed') return open;

    const terminal = new TerminalSession(this.sandbox.processes, {
      machine,
      columns: 160,
      rows: 200,
      output: (data) => this.#screens.set(machine, (this.#screens.get(machine) ?? '') + data),
    });
    this.#terminals.set(machine, terminal);
    await this.#waitForPrompt(terminal);
    await this.#enter(terminal, `trap 'echo "${FAILURE_MARK}"' ERR`);
    return terminal;
  }

  async #enter(terminal: TerminalSession, text: string): Promise<string> {
    terminal.input(`\x1b[200~${text}\x1b[201~`);
    await this.#waitForPrompt(terminal);

    this.#screens.delete(terminal.machine);
    terminal.input('\r');
    await this.#interruptIfLive(terminal);
    await this.#waitForPrompt(terminal);
    return stripVTControlCharacters(this.#screens.get(terminal.machine) ?? '').replaceAll('\r', '');
  }

  /** A reader watches an endless ping for a while, and then presses Ctrl+C. */
  async #interruptIfLive(terminal: TerminalSession): Promise<void> {
    const { sandbox } = this;
    await sandbox.wait(1);
    await sandbox.runtime.run(sandbox.world.now + STEP_LIMIT_MS, () => ['prompt', 'closed'].includes(terminal.state));
    if (terminal.state === 'realtime') terminal.input('\x03');
  }

  async #waitForPrompt(terminal: TerminalSession): Promise<void> {
    const { sandbox } = this;
    // The terminal is still at its old prompt until the shell has read the keys.
    await sandbox.wait(1);
    await sandbox.runtime.run(sandbox.world.now + STEP_LIMIT_MS, () => ['prompt', 'closed'].includes(terminal.state));
    // A command may switch its own machine off.
    if (terminal.state !== 'prompt' && terminal.state !== 'closed')
      throw new Error(`${terminal.machine} shows no prompt: ${terminal.command || terminal.state}`);
  }
}
