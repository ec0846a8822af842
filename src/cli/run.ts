import { readFileSync } from 'node:fs';
import * as z from 'zod/mini';
import { type Fault, faultProblem } from '../faults/fault';
import { injectFault } from '../faults/inject';
import { causesOf } from '../kernel/history';
import { decodeText } from '../lab/format/decode';
import { parseScript, ScriptError } from '../lab/format/script';
import { startWorld, UnknownWorldError } from '../lab/worlds/worlds';
import { Simulation } from '../simulation/simulation';
import type { HistoryEntry } from '../world/history';
import type { World } from '../world/world';
import { parseArguments } from './arguments';
import { CliError } from './cli-error';

const stepSchema = z.object({
  node: z.string(),
  cmd: z.string(),
  stdin: z.optional(z.string()),
  user: z.optional(z.string()),
  limit: z.optional(z.number()),
});
const waitSchema = z.object({ wait: z.number() });

/** One line of a transcript. */
type Entry =
  | {
      readonly kind: 'step';
      readonly node: string;
      readonly cmd: string;
      readonly stdin: string;
      readonly user: string;
      readonly limit: number;
    }
  | { readonly kind: 'fault'; readonly fault: Fault; readonly line: number }
  | { readonly kind: 'wait'; readonly seconds: number };

/** Simulated seconds that a step may take. */
const DEFAULT_LIMIT = 3600;

/** `quorate run`: plays a transcript and prints one JSON line per step. */
export async function runCommand(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseArguments(args, {
    world: { type: 'string', default: 'bare' },
    seed: { type: 'string', default: '1' },
    json: { type: 'boolean', default: false },
  });
  const file = positionals[0];
  if (file === undefined || positionals.length > 1) throw new CliError('run takes one FILE, or - for standard input');
  const entries = readTranscript(readText(file));
  const simulation = new Simulation(await worldFor(values.world, values.seed));
  const start = simulation.world.now;
  const print = (line: object) => process.stdout.write(`${JSON.stringify(line)}\n`);
  let failed = false;
  for (const entry of entries) {
    const before = simulation.world.sequence;
    const result = await play(simulation, entry, start);
    print(result);
    if (entry.kind === 'fault' && 'error' in result) {
      process.stderr.write(`quorate: line ${entry.line}: ${result.error}\n`);
      failed = true;
    }
    for (const danger of dangersSince(simulation.world, before, start)) print(danger);
  }
  return failed ? 1 : 0;
}

/** The safety violations recorded since sequence number `before`, each with its causes, nearest first. */
function dangersSince(world: World, before: number, start: number): object[] {
  const shown = ({ time, kind, machine, facts }: HistoryEntry) => ({
    t: seconds(time - start),
    kind,
    machine,
    ...facts,
  });
  return world.history
    .filter(({ id, kind }) => id >= before && kind.startsWith('danger.'))
    .map((entry) => {
      const causes = causesOf(world, entry.id).slice(1).map(shown);
      const danger = entry.kind.replace('danger.', '');
      return { t: seconds(entry.time - start), danger, ...entry.facts, causes };
    });
}

async function worldFor(name: string, seedText: string) {
  const seed = Number(seedText);
  if (!Number.isInteger(seed)) throw new CliError(`--seed takes a whole number, not "${seedText}"`);
  try {
    return await startWorld(name, seed);
  } catch (error) {
    if (error instanceof UnknownWorldError) throw new CliError(error.message);
    throw error;
  }
}

function readText(file: string): string {
  try {
    return decodeText(readFileSync(file === '-' ? 0 : file));
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    throw new CliError(`can't read ${file}: ${error.message}`);
  }
}

/** Reads a transcript of JSON lines or of plain `node1# command` lines. Throws CliError with the line. */
function readTranscript(text: string): Entry[] {
  const first = text.split('\n').find((line) => line.trim() !== '' && !line.startsWith('# '));
  if (first === undefined) return [];
  if (first.trimStart().startsWith('{')) return text.split('\n').flatMap((line, index) => jsonEntry(line, index + 1));
  try {
    return parseScript(text).map((step) => ({
      kind: 'step',
      node: step.machine,
      cmd: step.command,
      stdin: '',
      user: step.user,
      limit: DEFAULT_LIMIT,
    }));
  } catch (error) {
    if (error instanceof ScriptError) throw new CliError(error.message);
    throw error;
  }
}

function jsonEntry(line: string, number: number): Entry[] {
  if (line.trim() === '' || line.startsWith('# ')) return [];
  let value: unknown;
  try {
    value = JSON.parse(line);
  } catch (error) {
    throw new CliError(`line ${number}: ${error instanceof Error ? error.message : String(error)}`);
  }
  const step = z.safeParse(stepSchema, value);
  if (step.success) {
    const { node, cmd, stdin, user, limit } = step.data;
    return [{ kind: 'step', node, cmd, stdin: stdin ?? '', user: user ?? 'root', limit: limit ?? DEFAULT_LIMIT }];
  }
  if (typeof value === 'object' && value !== null && 'fault' in value) {
    const problem = faultProblem(value.fault);
    if (problem !== null) throw new CliError(`line ${number}: ${problem}`);
    return [{ kind: 'fault', fault: value.fault as Fault, line: number }];
  }
  const wait = z.safeParse(waitSchema, value);
  if (wait.success) return [{ kind: 'wait', seconds: wait.data.wait }];
  throw new CliError(
    `line ${number}: neither a step {"node","cmd"}, a fault {"fault":{"kind",…}}, nor {"wait":seconds}`,
  );
}

function faultResult(simulation: Simulation, fault: Fault, t: number): object {
  const error = simulation.runtime.transact((world) => injectFault(world, fault));
  return { t, fault, ...(error === null ? {} : { error }) };
}

const seconds = (ms: number) => Math.round(ms) / 1000;

async function play(simulation: Simulation, entry: Entry, start: number): Promise<object> {
  const begin = simulation.world.now;
  const t = seconds(begin - start);
  switch (entry.kind) {
    case 'wait':
      await simulation.runtime.run(begin + Math.round(entry.seconds * 1000));
      return { t, wait: entry.seconds };
    case 'fault':
      return faultResult(simulation, entry.fault, t);
    case 'step': {
      const { node, cmd, stdin, user, limit } = entry;
      const machine = simulation.world.machines[node];
      if (!machine)
        return { t, node, cmd, stdout: '', stderr: `quorate: there is no machine ${node}\n`, rc: 255, secs: 0 };
      if (machine.power !== 'running') return { t, node, cmd, stdout: '', stderr: '', rc: 255, secs: 0 };
      const result = await simulation.command(node, cmd, { user, stdin, limit: limit * 1000 });
      const secs = seconds(simulation.world.now - begin);
      return { t, node, cmd, stdout: result.stdout, stderr: result.stderr, rc: result.status, secs };
    }
  }
}
