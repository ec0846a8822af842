import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { TerminalSession } from '../../src/shell/terminal';
import { Simulation } from '../../src/simulation/simulation';
import type { World } from '../../src/world/world';
import { lineDifferences } from './differences';
import { normalise } from './normalise';
import type { ConformanceResult } from './recording';
import { UNRECORDED } from './unrecorded';

/** A command that was recorded on a machine. */
interface Step {
  /** `file:line`. */
  id: string;
  file: string;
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
  /** Of a terminal session: seconds, `i` for what was typed, the text. */
  events?: [number, string, string][];
}

/** Files that were recorded on the same machines. */
export interface Sitting {
  /** Without `.jsonl`. */
  readonly files: readonly string[];
  readonly world: () => Promise<World>;
  /**
   * The files build on each other: their steps come in the order of their times and no sooner than recorded, and terminal sessions and
   * interrupted commands are run for their effects.
   */
  readonly isTimed: boolean;
  /** What every command found in its environment. */
  readonly env?: Readonly<Record<string, string>>;
}

/** Names of recorded machines that are other machines here. */
const ALIASES: Record<string, string> = { node3: 'node2' };
const LIMIT_MS = 600_000;

/**
 * Replays recorded commands, compared in stdout, stderr and exit status after `normalise`. Terminal sessions and steps that the recorder
 * had to interrupt aren't compared. `filter` chooses the files that count.
 */
export async function replaySittings(
  area: string,
  data: string,
  sittings: readonly Sitting[],
  filter = '',
): Promise<ConformanceResult> {
  const failures: { id: string; detail: string }[] = [];
  let total = 0;
  for (const { files, world, isTimed, env } of sittings) {
    const steps = files.flatMap((file) => readSteps(data, file));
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

function readSteps(data: string, file: string): Step[] {
  const lines = readFileSync(join(data, `${file}.jsonl`), 'utf8').split('\n');
  return lines
    .filter((line) => line !== '')
    .map((line, index) => ({ ...JSON.parse(line), file, id: `${file}:${index + 1}` }));
}

/** Identifiers that chance gives and later commands name: of LUNs, file systems, LVM. */
const DRAWN = /6001405[0-9a-f]{25}|\b[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\b|\b\w{6}(?:-\w{4}){5}-\w{6}\b/g;

class Replay {
  /** Ours by the recorded ones. */
  readonly #identifiers = new Map<string, string>();
  #last: { recorded: number; simulated: number } | null = null;

  constructor(
    readonly simulation: Simulation,
    readonly isTimed: boolean,
  ) {}

  /** How it differs from the recording; null: not at all, or it isn't compared. */
  async run(step: Step): Promise<string | null> {
    const { simulation } = this;
    const machine = ALIASES[step.node] ?? step.node;
    if (!simulation.world.machines[machine]) return `there is no machine ${machine}`;
    for (const [node, command] of UNRECORDED[step.id] ?? [])
      await simulation.command(node, command, { limit: LIMIT_MS });
    const known = acceptedHost(step);
    if (known !== null) await simulation.command(machine, `ssh-keyscan -H ${known} >> ~/.ssh/known_hosts`);
    if (this.isTimed) await this.#awaitTurn(step);
    else if (!isCompared(step)) return null;
    const environment = Object.entries(step.env ?? {}).map(([name, value]) => `export ${name}='${value}'; `);
    const ours = (text: string) => text.replace(DRAWN, (drawn) => this.#identifiers.get(drawn) ?? drawn);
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
      if (wanted !== got) parts.push(`${stream}:\n${lineDifferences(wanted, got)}`);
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

  /** Lines that are equal but for their identifiers say which of ours stands for a recorded one. */
  #learn(recorded: string, ours: string): void {
    const lines = ours.split('\n').filter((line) => line.match(DRAWN));
    for (const line of recorded.split('\n')) {
      const drawn = line.match(DRAWN);
      const same = drawn ? lines.findIndex((own) => normalise(own) === normalise(line)) : -1;
      const own = same < 0 ? [] : lines.splice(same, 1)[0]?.match(DRAWN);
      for (const [at, identifier] of (own ?? []).entries()) this.#identifiers.set(drawn?.[at] ?? '', identifier);
    }
  }
}

/** The host whose key somebody has accepted in a terminal session: later steps know it. */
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
