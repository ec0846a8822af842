import { baseName } from '../../../machine/files';
import { quoteIfNeeded } from '../../../shell/bash/quote';
import type { Process } from '../../../shell/process';
import { deviceOf, type TerminalDevice } from '../../../shell/tty';
import type { Simulation } from '../../../simulation/simulation';
import type { World } from '../../../world/world';
import { type Step, withInput } from '../script-text';
import { changedFiles } from './changes';

/** What was typed, as a step that stands by itself. */
export interface Take extends Step {
  readonly status: number;
  /** Simulated ms since the command before it ended. */
  readonly pause: number;
}

interface Line extends Step {
  readonly device: TerminalDevice | null;
  /** What brings a new shell to where this one was: its directory, its variables. */
  readonly setting: readonly string[];
  readonly before: World;
  /** What was typed while it ran. */
  keys: string;
  end: { readonly world: World; readonly status: number } | null;
}

const EDITOR = /^(?:sudo )?(?:vim?|nano) /;
const ASSIGNMENT = /^(?:export )?(\w+)=(?:\$\([^()]*\)|"[^"]*"|'[^']*'|[^\s;&|"'()])*$/;

/** Listens to interactive shells. Each step of a script has a new shell and no terminal, so what is heard is put in such terms. */
export class Recorder {
  #lines: Line[] = [];
  readonly #assignments = new WeakMap<Process, Map<string, string>>();

  #simulation: Simulation | null = null;

  constructor(readonly start: World) {}

  /** From now on in this simulation. Where it has gone back in time, what was undone wasn't typed. */
  listen(simulation: Simulation): void {
    this.#lines = this.#lines.filter(({ before }) => before.now < simulation.world.now);
    this.#simulation = simulation;
    simulation.processes.onTyped = (shell, line) => this.#hear(shell, line);
  }

  stop(): void {
    if (this.#simulation) this.#simulation.processes.onTyped = undefined;
  }

  /** A shell is about to run a line. Gives what is to be told of its end. */
  #hear(shell: Process, typed: string): (status: number) => void {
    const command = typed.trim();
    const device = deviceOf(shell.tty);
    // `ssh node2`, `su -` and `exit` only lead from shell to shell: prompts say that in a script.
    this.#lines = this.#lines.filter((line) => line.end !== null || line.device !== device);
    const { user, home } = shell.credentials;
    const assignments = this.#assignments.get(shell) ?? new Map<string, string>();
    const setting = [...(shell.cwd === home ? [] : [`cd ${quoteIfNeeded(shell.cwd)}`]), ...used(assignments, command)];
    const machine = shell.machineName;
    const line: Line = { machine, user, command, device, setting, before: shell.world, keys: '', end: null };
    const name = ASSIGNMENT.exec(command)?.[1];
    if (name !== undefined) this.#assignments.set(shell, assignments.set(name, command));
    else if (!/^(?:cd(?: [^;&|]*)?|clear|(?:exit|logout)\b.*)$/.test(command)) this.#lines.push(line);
    if (device)
      device.hooks.keys = (keys) => {
        // Keys that nothing waits for are typed ahead, for the shell.
        if (line.end === null && device.waiting > 0) line.keys += keys;
      };
    return (status) => {
      line.end = { world: shell.world, status };
    };
  }

  get takes(): Take[] {
    let ended = this.start.now;
    return this.#lines.flatMap((line) => {
      const { machine, user, before, end } = line;
      const pause = before.now - ended;
      ended = (end?.world ?? before).now;
      // A line without an end took its shell along, as `reboot` does.
      return commandsOf(line).map((command) => ({ machine, user, command, pause, status: end?.status ?? 0 }));
    });
  }
}

/** The assignments that a command depends on, and those that they do. */
function used(assignments: ReadonlyMap<string, string>, command: string): string[] {
  const lines: string[] = [];
  for (const [name, line] of [...assignments].reverse()) {
    const named = new RegExp(`\\$\\{?${name}\\b`).test([command, ...lines].join('\n'));
    if (named || line.startsWith('export ')) lines.unshift(line);
  }
  return lines;
}

function commandsOf({ machine, command, setting, keys, before, end }: Line): string[] {
  if (EDITOR.test(command)) {
    const after = end?.world.machines[machine];
    const write = command.startsWith('sudo ') ? 'sudo tee' : 'cat >';
    return (after ? changedFiles(before.machines[machine], after) : [])
      .filter(({ path }) => command.includes(baseName(path)))
      .map(({ path, after: text = '' }) => withInput(`${write} ${quoteIfNeeded(path)}`, text));
  }
  const answers = linesOf(keys);
  const whole = /[;&|\n]/.test(command) ? `bash -c ${quoteIfNeeded(command)}` : command;
  return [[...setting, answers === '' ? command : withInput(whole, answers)].join('; ')];
}

/** The finished lines that keys make, with what was rubbed out gone. */
function linesOf(keys: string): string {
  let lines = '';
  let line: string[] = [];
  for (const key of keys.replace(/\x1b[[O][\d;]*[~A-Za-z]/g, '')) {
    if (key === '\r' || key === '\n') lines += `${line.join('')}\n`;
    if ('\r\n\x15\x03'.includes(key)) line = [];
    else if (key === '\x7f' || key === '\b') line.pop();
    else if (key >= ' ') line.push(key);
  }
  return lines;
}
