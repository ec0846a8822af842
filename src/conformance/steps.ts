import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { TerminalSession } from '../shell/terminal';
import { Simulation } from '../simulation/simulation';
import type { World } from '../world/world';
import { equalsRecorded } from './cut-text';
import { lineDifferences } from './differences';
import { normalise } from './normalise';
import { type ConformanceOptions, type ConformanceResult, type Failure, readJsonLines } from './recording';
import { readSetup, type Setup } from './setups';

/** A command that was recorded on a machine. */
interface Step {
  /** `file:line`. */
  id: string;
  file: string;
  /** Unrecorded commands that precede it. */
  setup: NonNullable<Setup['start']>;
  /** Unix seconds. */
  t: number;
  secs?: number;
  node: string;
  cmd: string;
  stdin?: string;
  stdin_tty?: boolean;
  stdout?: string;
  stderr?: string;
  rc: number;
  env?: Record<string, string>;
  timeout?: boolean;
  pty?: boolean;
  /** Events of a terminal session: seconds, `i` for input, and the text. */
  events?: [number, string, string][];
}

/** Files that were recorded on the same machines. */
export interface Session {
  /** Without `.jsonl`. */
  readonly files: readonly string[];
  readonly world: () => Promise<World>;
  /**
   * The files build on each other: their steps come in the order of their times and no sooner than recorded, and terminal sessions and
   * interrupted commands are run for their effects.
   */
  readonly isTimed: boolean;
  /** Environment variables of every command. */
  readonly env?: Readonly<Record<string, string>>;
}

/** Recorded machines that have another name in the simulated world. */
const ALIASES: Record<string, string> = { node3: 'node2' };
const LIMIT_MS = 600_000;

/**
 * Replays recorded commands, compared in stdout, stderr and exit status after `normalise`. Terminal sessions and steps that the recorder
 * had to interrupt aren't compared. `filter` chooses the files that count.
 */
export async function replaySessions(
  area: string,
  data: string,
  sessions: readonly Session[],
  { filter = '', aids = true }: ConformanceOptions,
): Promise<ConformanceResult> {
  const failures: Failure[] = [];
  let total = 0;
  for (const { files, world, isTimed, env } of sessions) {
    const steps = files.flatMap((file) => readSteps(data, file, aids));
    if (isTimed) steps.sort((a, b) => a.t - b.t);
    const counts = (step: Step) => `${step.file}.jsonl`.includes(filter) && isCompared(step);
    steps.length = steps.findLastIndex(counts) + 1;
    if (steps.length === 0) continue;
    const replay = new Replay(new Simulation(await world()), isTimed);
    for (const step of steps) {
      const problem = await replay.run({ ...step, env: { ...env, ...step.env } });
      if (problem !== null && counts(step))
        failures.push({ id: step.id, detail: `${step.node}# ${step.cmd}\n${problem}` });
    }
    for (const file of files) {
      const counted = steps.filter((step) => step.file === file && counts(step)).length;
      const failed = failures.filter(({ id }) => id.startsWith(`${file}:`)).length;
      if (counted > 0) process.stderr.write(`${file}.jsonl: ${counted - failed} of ${counted}\n`);
      total += counted;
    }
  }
  return { area, passed: total - failures.length, total, failures };
}

const isCompared = ({ pty, timeout, stdout }: Step) => !pty && !timeout && stdout !== undefined;

function readSteps(data: string, file: string, aids: boolean): Step[] {
  const { start = [], before = {} } = readSetup(data, file);
  return readJsonLines<Step>(join(data, `${file}.jsonl`)).map((step, index) => {
    const line = index + 1;
    const setup = [...(line === 1 ? start : []), ...((aids && before[line]) || [])];
    return { ...step, file, id: `${file}:${line}`, setup };
  });
}

/** Random identifiers of LUNs, file systems and LVM objects, which later commands refer to. */
const RANDOM_ID = /6001405[0-9a-f]{25}|\b[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\b|\b\w{6}(?:-\w{4}){5}-\w{6}\b/g;

class Replay {
  /** Maps each recorded identifier to the simulated one. */
  readonly #identifiers = new Map<string, string>();
  #last: { recorded: number; simulated: number } | null = null;

  constructor(
    readonly simulation: Simulation,
    readonly isTimed: boolean,
  ) {}

  /** Runs a step and returns how it differs from the recording, or null if it does not or is not compared. */
  async run(step: Step): Promise<string | null> {
    const { simulation } = this;
    const machine = ALIASES[step.node] ?? step.node;
    if (!simulation.world.machines[machine]) return `there is no machine ${machine}`;
    for (const { on, run } of step.setup) await simulation.command(on, run, { limit: LIMIT_MS });
    const known = acceptedHost(step);
    if (known !== null) await simulation.command(machine, `ssh-keyscan -H ${known} >> ~/.ssh/known_hosts`);
    if (this.isTimed) await this.#awaitTurn(step);
    else if (!isCompared(step)) return null;
    const environment = Object.entries(step.env ?? {}).map(([name, value]) => `export ${name}='${value}'; `);
    const ours = (text: string) => text.replace(RANDOM_ID, (id) => this.#identifiers.get(id) ?? id);
    const command = environment.join('') + ours(step.cmd);
    if (step.pty) return this.#type(machine, command, step);
    const limit = step.timeout ? Math.round((step.secs ?? 0) * 1000) : LIMIT_MS;
    const result = await simulation.command(machine, command, {
      stdin: ours(step.stdin ?? ''),
      isTyped: step.stdin_tty ?? false,
      limit,
    });
    this.#learn(step.stdout ?? '', result.stdout);
    const parts = result.status === step.rc ? [] : [`rc: ${step.rc} wanted, ${result.status} got`];
    for (const stream of ['stdout', 'stderr'] as const) {
      // The recorder's shell was started by its path, and its guests ran in software.
      const wanted = normalise(
        (step[stream] ?? '')
          .replaceAll('/bin/bash: line', 'bash: line')
          .replace('Virtualization: qemu', 'Virtualization: kvm'),
      );
      const got = normalise(result[stream]);
      if (!equalsRecorded(wanted, got)) parts.push(`${stream}:\n${lineDifferences(wanted, got)}`);
    }
    return parts.length > 0 ? parts.join('\n') : null;
  }

  async #awaitTurn({ t }: Step): Promise<void> {
    const { runtime } = this.simulation;
    const due = this.#last
      ? this.#last.simulated + Math.min(LIMIT_MS, Math.round((t - this.#last.recorded) * 1000))
      : 0;
    if (due > runtime.world.now) await runtime.run(due);
    this.#last = { recorded: t, simulated: runtime.world.now };
  }

  async #type(machine: string, command: string, { events = [] }: Step): Promise<null> {
    const { runtime, processes } = this.simulation;
    const terminal = new TerminalSession(processes, { machine, columns: 80, rows: 24, output() {} });
    for (const keys of ['', `${command}; exit\r`, ...events.flatMap(([, kind, text]) => (kind === 'i' ? text : []))]) {
      terminal.input(keys);
      await runtime.run(runtime.world.now + 2000);
    }
    terminal.close();
    return null;
  }

  /** Pairs recorded and simulated identifiers, from lines that differ in nothing else. */
  #learn(recorded: string, ours: string): void {
    const lines = ours.split('\n').filter((line) => line.match(RANDOM_ID));
    for (const line of recorded.split('\n')) {
      const ids = line.match(RANDOM_ID);
      const same = ids ? lines.findIndex((own) => normalise(own) === normalise(line)) : -1;
      const own = same < 0 ? [] : lines.splice(same, 1)[0]?.match(RANDOM_ID);
      for (const [at, identifier] of (own ?? []).entries()) this.#identifiers.set(ids?.[at] ?? '', identifier);
    }
  }
}

/** The host whose key was accepted in a terminal session; later steps expect it in known_hosts. */
function acceptedHost({ pty, cmd, events = [] }: Step): string | null {
  const first = events.find(([, kind]) => kind === 'i')?.[2];
  return pty && first === 'yes\n' ? (/^ssh (\w+)/.exec(cmd)?.[1] ?? null) : null;
}

/** The recordings in a folder, without `.jsonl`. */
export function recordedFiles(data: string): string[] {
  return readdirSync(data)
    .flatMap((file) => /^(.*)\.jsonl$/.exec(file)?.[1] ?? [])
    .sort();
}
