import type { Fault } from '../../faults/fault';
import { entryOf } from '../../kernel/records';
import { normalizePath, readFileIfThere } from '../../machine/files';
import { quoteIfNeeded } from '../../shell/bash/quote';
import type { Process } from '../../shell/process';
import type { ProcessTable } from '../../shell/table';
import { deviceOf, type TerminalDevice } from '../../shell/tty';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { hasLastingChange } from './lasting-change';
import type { Line, Source, Work } from './line';
import { saveCommand } from './saves';
import { splitLine } from './statements';

/** Longer pauses are shortened, since a cluster has come to rest by then. */
const PAUSE_MS_MAX = 180_000;

const EDITOR = /^(sudo )?(?:vim?|nano) ([^;&|]*)$/;
const ASSIGNMENT = /^(?:export )?(\w+)=(?:\$\([^()]*\)|"[^"]*"|'[^']*'|[^\s;&|"'()])*$/;
const NO_WORK =
  /^(?:cd(?: [^;&|]*)?|clear|(?:exit|logout|history)\b.*|lab(?! answer ).*|targetcli \S* ?(exit|cd)\b.*)$/;
const LOOK =
  /^(?:cat|ls\w*|ll|less|more|man|grep|head|tail|pwd|df|ip|ping|curl|watch|top|ps|ss|[pvl][vg]s|findmnt|journalctl|crm_mon|corosync-\w+tool)\b[^>]*$|^[^>;&]*\s(?:status|config|ls|show|list|describe|--list-\S+|--help)(?:\s[^>;&]*)?$/;

interface Entry {
  line: Line;
  readonly startedAt: Millis;
  readonly device?: TerminalDevice | null;
  readonly keys: string[];
  end?: { readonly time: Millis; readonly status: number };
  hasEffect: boolean;
  /** Of an editor: the content of its files when they were last looked at. */
  readonly files?: Map<string, string | undefined>;
  /** Its saves or the lines of its own shell stand for it. */
  isReplaced?: boolean;
  /** It was typed after the work was handed in. */
  readonly isLate?: boolean;
}

/**
 * Records the work in a simulation's terminals. It takes the hook `onTransaction`, so give it a replay of the session
 * rather than the engine's own simulation.
 */
export class WorkRecorder {
  #start: World | undefined;
  #table: ProcessTable | undefined;
  readonly #entries: Entry[] = [];
  /** By the id of their history entry. */
  readonly #typed = new Map<number, Entry>();
  readonly #assignments = new WeakMap<Process, Map<string, string>>();

  /** Call it with each simulation of the session, in order. */
  listen(table: ProcessTable): void {
    const { runtime } = table;
    this.#start ??= runtime.world;
    this.#table = table;
    table.onTyped = (shell, text) => this.#type(shell, text.trim());
    table.onSubcommand = (program, command) => this.#typeInProgram(program, command);
    table.onDialogue = (program, lines) => this.#endDialogue(program, lines);
    runtime.onTransaction = (before, cause) => {
      const entry = this.#typed.get(cause);
      if (entry?.files) this.#noteSaves(entry, runtime.world);
      else if (entry) entry.hasEffect ||= hasLastingChange(before, runtime.world);
    };
  }

  fault(fault: Fault, world: World): void {
    this.command('fault', JSON.stringify(fault), world);
  }

  /** Adds something that was done in the page, as the command that does the same. */
  command(machine: string, command: string, { now }: World): void {
    const line = { machine, user: 'root', command, source: this.#source(machine, command) };
    this.#entries.push({ line, startedAt: now, keys: [], end: { time: now, status: 0 }, hasEffect: true });
  }

  /** The work so far, without the commands that only looked. */
  get work(): Work {
    return this.#workOf(this.#entries.filter(isWork));
  }

  get workWithChecks(): Work {
    return this.#workOf(this.#entries.filter(isStep));
  }

  #workOf(entries: readonly Entry[]): Work {
    const [start, present] = [this.#start, this.#table?.runtime.world];
    if (!start || !present) throw new Error('the recorder has not listened to a simulation');
    const machines = Object.keys(present.machines);
    let endedAt = start.now;
    const pauseUntil = (time: Millis) => Math.min(Math.max(time - endedAt, 0), PAUSE_MS_MAX);
    const graded = entries.filter(({ isLate }) => !isLate);
    const lines = graded.flatMap(({ line, startedAt, keys, end }) => {
      const pause = pauseUntil(startedAt);
      endedAt = Math.max(endedAt, end?.time ?? startedAt);
      const whole = { ...line, pause, ...(keys.length > 0 && { keys: [...keys] }) };
      return line.machine === 'fault' ? [whole] : splitLine(whole, machines);
    });
    return { start, lines, pause: pauseUntil(present.now) };
  }

  #source(machine: string, text: string): Source {
    return { number: this.#entries.length + 1, machine, text };
  }

  #add(process: Process, command: string, setup: readonly string[]): Entry {
    const { machineName: machine, credentials, world } = process;
    const source = this.#source(machine, command);
    const entry: Entry = {
      line: { machine, user: credentials.user, command, source, ...(setup.length > 0 && { setup }) },
      startedAt: world.now,
      device: deviceOf(process.tty),
      keys: [],
      hasEffect: false,
      files: editedFiles(process, command),
      isLate: world.lab?.handedIn !== undefined,
    };
    this.#entries.push(entry);
    return entry;
  }

  /** The line that is still running on a process's terminal. */
  #runningOn({ tty }: Process): Entry | undefined {
    return this.#entries.findLast(({ device, end }) => device && device === deviceOf(tty) && !end);
  }

  #type(shell: Process, command: string): (status: number) => void {
    const outer = this.#runningOn(shell);
    if (outer) {
      // `ssh node2` or `su -` has opened this shell. Its replay only logs in and out, which records the host's key.
      outer.keys.splice(outer.keys.slice(0, -1).findLastIndex((keys) => keys.includes('\r')) + 1, Infinity, 'exit\r');
      outer.end = { time: shell.world.now, status: 0 };
    }

    const assignments = this.#assignments.get(shell) ?? new Map<string, string>();
    const directory = shell.cwd === shell.credentials.home ? [] : [`cd ${quoteIfNeeded(shell.cwd)}`];
    const entry = this.#add(shell, command, [...directory, ...neededAssignments(assignments, command)]);
    const name = ASSIGNMENT.exec(command)?.[1];
    if (name !== undefined) this.#assignments.set(shell, assignments.set(name, command));
    entry.isReplaced = name !== undefined || entry.files !== undefined;
    const typed = shell.world.history.at(-1);
    if (typed) {
      this.#typed.set(typed.id, entry);
      entry.line = { ...entry.line, source: { ...entry.line.source, entryId: typed.id } };
    }

    const { device } = entry;
    if (device)
      device.hooks.keys = (keys) => {
        // While no program reads, the keys are typed ahead for the shell.
        if (!entry.end && device.waiting > 0) entry.keys.push(...keys.split(/(?<=\r)/));
      };
    return (status) => {
      entry.end ??= { time: shell.world.now, status };
      if (status === INTERRUPTED && !entry.hasEffect) entry.isReplaced = true;
    };
  }

  #typeInProgram(program: Process, command: string): (status: number) => void {
    const outer = this.#runningOn(program);
    // A program that reads a script is replayed with it.
    if (!outer || !program.stdin.isTerminal) return () => {};
    outer.isReplaced = true;
    const entry = this.#add(program, command, []);
    return (status) => {
      entry.end = { time: program.world.now, status };
    };
  }

  /** A here-document is easier to read and correct than keys, but it can't answer a question or work an editor. */
  #endDialogue(program: Process, lines: readonly string[]): void {
    const entry = this.#runningOn(program);
    if (!entry || /[;&|#]/.test(entry.line.command)) return;

    const keys = entry.keys.join('');
    const hasOtherInput = keys.split('\r').length - 1 > lines.length || lines.some((line) => /\bedit\b/.test(line));
    if (hasOtherInput || keys.includes(CTRL_C)) return;

    const command = [`${entry.line.command} <<'END'`, ...lines.filter(Boolean), 'END'].join('\n');
    entry.line = { ...entry.line, command, source: { ...entry.line.source, text: command } };
    entry.keys.length = 0;
  }

  #noteSaves({ line, files, isLate }: Entry, world: World): void {
    const machine = entryOf(world.machines, line.machine);
    for (const [path, known] of files ?? []) {
      const content = machine && readFileIfThere(machine, path);
      if (content === undefined || content === known) continue;
      files?.set(path, content);
      const command = saveCommand({ path, content }, line.command.startsWith('sudo '));
      const end = { time: world.now, status: 0 };
      this.#entries.push({ line: { ...line, command }, startedAt: world.now, keys: [], end, hasEffect: true, isLate });
    }
  }
}

const INTERRUPTED = 130;
const CTRL_C = '\x03';

const isStep = ({ line, isReplaced }: Entry) => !isReplaced && !NO_WORK.test(line.command);

const isWork = (entry: Entry) => isStep(entry) && (entry.hasEffect || !LOOK.test(entry.line.command));

function editedFiles({ machine, cwd, credentials }: Process, command: string): Entry['files'] {
  const operands = EDITOR.exec(command)?.[2]?.match(/(?<=^| )[^\s+-]\S*/g);
  const paths = operands?.map((word) => normalizePath(word.replace(/['"]/g, '').replace(/^~/, credentials.home), cwd));
  return paths && new Map(paths.map((path) => [path, readFileIfThere(machine, path)]));
}

/** The assignments that a command depends on, directly or through others. */
function neededAssignments(assignments: ReadonlyMap<string, string>, command: string): string[] {
  const lines: string[] = [];
  for (const [name, line] of [...assignments].reverse()) {
    const isNamed = new RegExp(`\\$\\{?${name}\\b`).test([command, ...lines].join('\n'));
    if (isNamed || line.startsWith('export ')) lines.unshift(line);
  }
  return lines;
}
