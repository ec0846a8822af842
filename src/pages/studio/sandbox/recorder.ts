import { changedFiles } from '../../../authoring/changed-files';
import { faultStep } from '../../../authoring/recorded-faults';
import { type Step, withInput } from '../../../authoring/script-text';
import type { Fault } from '../../../faults/fault';
import { entryOf } from '../../../kernel/records';
import { baseName } from '../../../machine/files';
import { quoteIfNeeded } from '../../../shell/bash/quote';
import type { Process } from '../../../shell/process';
import { deviceOf, type TerminalDevice } from '../../../shell/tty';
import type { Simulation } from '../../../simulation/simulation';
import type { World } from '../../../world/world';

/** A recorded command or fault, rewritten as a self-contained script step. */
export interface RecordedStep extends Step {
  readonly status: number;
  /** Simulated ms since the previous command ended. */
  readonly pause: number;
  readonly fault?: Fault;
}

interface Line extends Step {
  readonly device: TerminalDevice | null;
  /** Commands that recreate this shell's directory and variables in a new shell. */
  readonly prelude: readonly string[];
  readonly before: World;
  readonly fault?: Fault;
  /** The input typed while the command ran. */
  keys: string;
  end: { readonly world: World; readonly status: number } | null;
}

const EDITOR = /^(?:sudo )?(?:vim?|nano) /;
const ASSIGNMENT = /^(?:export )?(\w+)=(?:\$\([^()]*\)|"[^"]*"|'[^']*'|[^\s;&|"'()])*$/;

/**
 * Records interactive shells and faults. Script steps run in a fresh shell without a terminal, so commands are rewritten to work
 * there.
 */
export class Recorder {
  #lines: Line[] = [];
  readonly #assignments = new WeakMap<Process, Map<string, string>>();

  #simulation: Simulation | null = null;

  constructor(readonly start: World) {}

  /** Starts recording in `simulation`. After an undo, the commands that were undone are dropped. */
  listen(simulation: Simulation): void {
    const { now, sequence } = simulation.world;
    // Several faults can share an instant, if the clock is paused.
    this.#lines = this.#lines.filter(({ before, fault }) => (fault ? before.sequence < sequence : before.now < now));
    this.#simulation = simulation;
    simulation.processes.onTyped = (shell, line) => this.#record(shell, line);
  }

  stop(): void {
    if (this.#simulation) this.#simulation.processes.onTyped = undefined;
  }

  recordFault(fault: Fault, before: World): void {
    const end = { world: before, status: 0 };
    this.#lines.push({ ...faultStep(fault), fault, device: null, prelude: [], before, keys: '', end });
  }

  /** Called before a shell runs a line. Returns the callback for its exit status. */
  #record(shell: Process, typed: string): (status: number) => void {
    const command = typed.trim();
    const device = deviceOf(shell.tty);
    // Drop `ssh node2`, `su -` and the like: they only open another shell, which a script expresses with its prompts.
    this.#lines = this.#lines.filter((line) => line.end !== null || line.device !== device);
    const { user, home } = shell.credentials;
    const assignments = this.#assignments.get(shell) ?? new Map<string, string>();
    const prelude = [
      ...(shell.cwd === home ? [] : [`cd ${quoteIfNeeded(shell.cwd)}`]),
      ...neededAssignments(assignments, command),
    ];
    const machine = shell.machineName;
    const line: Line = { machine, user, command, device, prelude, before: shell.world, keys: '', end: null };
    const name = ASSIGNMENT.exec(command)?.[1];
    if (name !== undefined) this.#assignments.set(shell, assignments.set(name, command));
    else if (!/^(?:cd(?: [^;&|]*)?|clear|(?:exit|logout)\b.*)$/.test(command)) this.#lines.push(line);
    if (device)
      device.hooks.keys = (keys) => {
        // If no program is reading, the keys are type-ahead for the shell.
        if (line.end === null && device.waiting > 0) line.keys += keys;
      };
    return (status) => {
      line.end = { world: shell.world, status };
    };
  }

  get steps(): RecordedStep[] {
    let ended = this.start.now;
    return this.#lines.flatMap((line) => {
      const { machine, user, before, end, fault } = line;
      const pause = before.now - ended;
      ended = (end?.world ?? before).now;
      // A line that never ended killed its shell, as `reboot` does.
      return commandsOf(line).map((command) => ({ machine, user, command, pause, fault, status: end?.status ?? 0 }));
    });
  }
}

/** Returns the assignments that a command depends on, directly or indirectly. */
function neededAssignments(assignments: ReadonlyMap<string, string>, command: string): string[] {
  const lines: string[] = [];
  for (const [name, line] of [...assignments].reverse()) {
    const named = new RegExp(`\\$\\{?${name}\\b`).test([command, ...lines].join('\n'));
    if (named || line.startsWith('export ')) lines.unshift(line);
  }
  return lines;
}

function commandsOf({ machine, command, prelude, keys, before, end }: Line): string[] {
  if (EDITOR.test(command)) {
    const after = entryOf(end?.world.machines, machine);
    const write = command.startsWith('sudo ') ? 'sudo tee' : 'cat >';
    return (after ? changedFiles(entryOf(before.machines, machine), after) : [])
      .filter(({ path }) => command.includes(baseName(path)))
      .map(({ path, after: text = '' }) => withInput(`${write} ${quoteIfNeeded(path)}`, text));
  }
  const answers = linesOf(keys);
  const whole = /[;&|\n]/.test(command) ? `bash -c ${quoteIfNeeded(command)}` : command;
  return [[...prelude, answers === '' ? command : withInput(whole, answers)].join('; ')];
}

/** Converts keystrokes to completed lines, applying backspace, Ctrl+U and Ctrl+C. */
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
