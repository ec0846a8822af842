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
import { remoteSteps } from './remote-steps';

/** A recorded command or fault, rewritten as a self-contained script step. */
export interface RecordedStep extends Step {
  readonly status: number;
  /** Simulated ms since the previous command ended. */
  readonly pause: number;
  readonly fault?: Fault;
  /** The author has said that the fault is only tried, or that it isn't. */
  readonly isTest?: boolean;
}

interface Line extends Step {
  readonly device: TerminalDevice | null;
  /** Commands that recreate this shell's directory and variables in a new shell. */
  readonly prelude: readonly string[];
  readonly before: World;
  readonly fault?: Fault;
  /** The input typed while the command ran. */
  keys: string;
  /** What targetcli made of that input. */
  readonly subcommands: string[];
  end: { readonly world: World; readonly status: number } | null;
}

const EDITOR = /^(?:sudo )?(?:vim?|nano) /;
/** These open a file that their arguments don't name. */
const INDIRECT_EDITOR = /^(?:sudo )?(?:\w+=\S+ )*(?:visudo(?! -c)|crontab .*-e|systemctl edit)\b/;
/** Completion and the arrow keys make a line differ from its keys. */
const EDITING_KEY = /[\t\x1b]/;
const ASSIGNMENT = /^(?:export )?(\w+)=(?:\$\([^()]*\)|"[^"]*"|'[^']*'|[^\s;&|"'()])*$/;

/**
 * Records interactive shells and faults. Script steps run in a fresh shell without a terminal, so commands are rewritten to work
 * there.
 */
export class Recorder {
  #lines: Line[] = [];
  readonly #assignments = new WeakMap<Process, Map<string, string>>();

  #simulation: Simulation | null = null;

  /** Called whenever `steps` may have changed. */
  onChange: () => void = () => {};

  constructor(readonly start: World) {}

  /** Starts recording in `simulation`. After an undo, the commands that were undone are dropped. */
  listen(simulation: Simulation): void {
    const { now, sequence } = simulation.world;
    // Several faults can share an instant, if the clock is paused.
    this.#lines = this.#lines.filter(({ before, fault }) => (fault ? before.sequence < sequence : before.now < now));
    this.#simulation = simulation;

    const { processes } = simulation;
    processes.onTyped = alongside(processes.onTyped, (shell, line) => this.#record(shell, line));
    processes.onSubcommand = alongside(processes.onSubcommand, (program, command) => {
      const device = deviceOf(program.tty);
      this.#lines.findLast((line) => line.end === null && line.device === device)?.subcommands.push(command);
      return () => this.onChange();
    });
    this.onChange();
  }

  recordFault(fault: Fault, before: World): void {
    this.#add({ ...faultStep(fault), fault }, before);
  }

  recordUpload(before: World, after: World): void {
    for (const [machine, changed] of Object.entries(after.machines))
      for (const { path, after: text = '' } of changedFiles(entryOf(before.machines, machine), changed))
        this.#add({ machine, user: 'root', command: withInput(`cat > ${quoteIfNeeded(path)}`, text) }, before);
  }

  #add(step: Step & { readonly fault?: Fault }, before: World): void {
    const end = { world: before, status: 0 };

    this.#lines.push({ ...step, device: null, prelude: [], before, keys: '', subcommands: [], end });
    this.onChange();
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
    const before = shell.world;
    const line: Line = { machine, user, command, device, prelude, before, keys: '', subcommands: [], end: null };
    const name = ASSIGNMENT.exec(command)?.[1];
    if (name !== undefined) this.#assignments.set(shell, assignments.set(name, command));
    else if (!/^(?:cd(?: [^;&|]*)?|clear|(?:exit|logout)\b.*)$/.test(command)) this.#lines.push(line);
    if (device)
      device.hooks.keys = (keys) => {
        // If no program is reading, the keys are type-ahead for the shell.
        if (line.end === null && device.waiting > 0) line.keys += keys;
        if (line.end === null && keys.includes('\r')) this.onChange();
      };
    this.onChange();

    return (status) => {
      line.end = { world: shell.world, status };
      this.onChange();
    };
  }

  get steps(): RecordedStep[] {
    const present = this.#simulation?.world ?? this.start;
    let ended = this.start.now;

    return this.#lines.flatMap((line) => {
      const { machine, user, before, end, fault } = line;
      const pause = before.now - ended;
      ended = (end?.world ?? before).now;
      // A line that never ended killed its shell, as `reboot` does.
      const status = end?.status ?? 0;

      const remote = end?.status === 0 && line.keys !== '' ? remoteSteps(line, before, end.world) : [];
      if (remote.length > 0) return remote.map((step) => ({ ...step, pause, status }));

      return commandsOf(line, present).map((command) => ({ machine, user, command, pause, fault, status }));
    });
  }
}

type LineHook = (process: Process, line: string) => (status: number) => void;

/** The engine follows the typed lines too, for the picture. */
function alongside(other: LineHook | undefined, own: LineHook): LineHook {
  return (process, line) => {
    const endings = [other?.(process, line), own(process, line)];

    return (status) => {
      for (const ended of endings) ended?.(status);
    };
  };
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

function commandsOf({ machine, command, prelude, keys, subcommands, before, end }: Line, present: World): string[] {
  const isIndirect = INDIRECT_EDITOR.test(command);
  if (isIndirect || EDITOR.test(command)) {
    // An editor that is still open may have saved its file.
    const after = entryOf((end?.world ?? present).machines, machine);
    const write = command.startsWith('sudo ') ? 'sudo tee' : 'cat >';
    const writes = (after ? changedFiles(entryOf(before.machines, machine), after) : [])
      .filter(({ path }) => (isIndirect ? /^\/(?:etc|var\/spool)\//.test(path) : command.includes(baseName(path))))
      .map(({ path, after: text = '' }) => {
        const folder = command.includes('systemctl') ? `mkdir -p ${quoteIfNeeded(path.replace(/\/[^/]*$/, ''))}; ` : '';
        return withInput(`${folder}${write} ${quoteIfNeeded(path)}`, text);
      });
    return writes.length > 0 && command.includes('systemctl edit') ? [...writes, 'systemctl daemon-reload'] : writes;
  }
  if (subcommands.length > 0 && EDITING_KEY.test(keys)) return [...subcommands, 'targetcli saveconfig'];

  const answers = linesOf(keys);
  // Without a terminal, the client would stop at a mistyped statement.
  const tolerant = command.replace(/^(?:sudo )?(?:mysql|mariadb)(?= |$)/, '$& --force');
  const whole = /[;&|\n]/.test(command) ? `bash -c ${quoteIfNeeded(tolerant)}` : tolerant;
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
