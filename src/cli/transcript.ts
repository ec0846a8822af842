import * as z from 'zod/mini';
import { type Fault, faultProblem } from '../faults/fault';
import { DEFAULT_TIMEOUT_SECONDS } from '../library/command';
import { readDirective } from '../simulation/scripts/directive';
import {
  expandRanges,
  isDirective,
  parseScript,
  ScriptError,
  type ScriptStep,
  stepAt,
} from '../simulation/scripts/script';
import { CliError } from './cli-error';
import { readText } from './read-text';

const stepSchema = z.object({
  node: z.string(),
  cmd: z.string(),
  stdin: z.optional(z.string()),
  user: z.optional(z.string()),
  limit: z.optional(z.number()),
});
const waitSchema = z.object({ wait: z.number() });
const chanceSchema = z.object({ chance: z.strictObject({ seed: z.int(), elected: z.optional(z.string()) }) });
const clientsSchema = z.object({ clients: z.literal('write') });

/** One line of a transcript. */
export type Entry = Action & { readonly line: number };

type Action =
  | {
      readonly kind: 'step';
      readonly node: string;
      readonly cmd: string;
      readonly stdin: string;
      readonly user: string;
      readonly limit: number;
    }
  | { readonly kind: 'fault'; readonly fault: Fault }
  | ({ readonly kind: 'chance' } & z.infer<typeof chanceSchema>)
  | { readonly kind: 'clients' }
  | { readonly kind: 'wait'; readonly seconds: number };

/**
 * Reads a transcript, each line of which is JSON or a line of a script. A prompt such as `node1-3#` stands for
 * several machines, unless one of `machines` has that name. Throws CliError with the line.
 */
export function parseTranscript(text: string, machines: readonly string[] = []): Entry[] {
  const lines = text.split('\n');
  // A machine that the transcript creates may itself be called web1-2.
  const known = new Set([...machines, ...lines.flatMap((line) => line.split(/[\s=]/).slice(1))]);
  const entries: Entry[] = [];
  for (let at = 0; at < lines.length; at++) {
    const line = (lines[at] as string).trimEnd();
    if (line.trimStart().startsWith('{')) entries.push({ ...jsonEntry(line, at + 1), line: at + 1 });
    else if (!/^(#|# .*|#!.*|)$/.test(line)) {
      // The cures of a stress report list their machines, as in `node1,node3#`.
      const [list = ''] = /^([a-z][a-z0-9-]*,)+(?=[a-z][a-z0-9-]*# )/.exec(line) ?? [];
      const others = list.split(',').slice(0, -1);
      lines[at] = line.slice(list.length);
      // The lines of a heredoc belong to their command, even if they look like JSON.
      const length = reading(() => stepAt(lines, at)).command.split('\n').length;
      const steps = parseScript(lines.slice(at, at + length).join('\n')).flatMap((step) => [
        ...others.map((machine) => ({ ...step, machine })),
        step,
      ]);
      for (const step of expandRanges(steps, known)) entries.push(plainEntry({ ...step, line: at + 1 }, machines));
      at += length - 1;
    }
  }
  return entries;
}

/** An empty transcript is usually a mistake, but may serve to save or test a world as it is. Throws CliError. */
export function readTranscript(file: string, machines: readonly string[] = [], mayBeEmpty = false): Entry[] {
  const entries = parseTranscript(readText(file), machines);
  if (entries.length > 0) return entries;

  const complaint = `${file === '-' ? 'standard input' : file} has no commands`;
  if (!mayBeEmpty) throw new CliError(`${complaint}: write lines such as "node1# pcs status"`);
  process.stderr.write(`quorate: ${complaint}\n`);
  return entries;
}

function reading<R>(read: () => R): R {
  try {
    return read();
  } catch (error) {
    if (error instanceof ScriptError) throw new CliError(`${error.message} → ${error.mistake.cure.en}`);
    throw error;
  }
}

function plainEntry(step: ScriptStep, machines: readonly string[]): Entry {
  const { machine, command, user, line } = step;
  if (!isDirective(step, machines))
    return { kind: 'step', node: machine, cmd: command, stdin: '', user, limit: DEFAULT_TIMEOUT_SECONDS, line };
  const directive = reading(() => readDirective(step));
  return 'wait' in directive ? { kind: 'wait', seconds: directive.wait, line } : { kind: 'fault', ...directive, line };
}

function jsonEntry(line: string, number: number): Action {
  let value: unknown;
  try {
    value = JSON.parse(line);
  } catch (error) {
    throw new CliError(`line ${number}: ${error instanceof Error ? error.message : String(error)}`);
  }
  const step = z.safeParse(stepSchema, value);
  if (step.success) {
    const { node, cmd, stdin, user, limit } = step.data;
    return {
      kind: 'step',
      node,
      cmd,
      stdin: stdin ?? '',
      user: user ?? 'root',
      limit: limit ?? DEFAULT_TIMEOUT_SECONDS,
    };
  }
  if (typeof value === 'object' && value !== null && 'fault' in value) {
    const problem = faultProblem(value.fault);
    if (problem !== null) throw new CliError(`line ${number}: ${problem}`);
    return { kind: 'fault', fault: value.fault as Fault };
  }
  const chance = z.safeParse(chanceSchema, value);
  if (chance.success) return { kind: 'chance', ...chance.data };
  if (z.safeParse(clientsSchema, value).success) return { kind: 'clients' };
  const wait = z.safeParse(waitSchema, value);
  if (wait.success) return { kind: 'wait', seconds: wait.data.wait };
  throw new CliError(
    `line ${number}: neither a step {"node","cmd"}, a fault {"fault":{"kind",…}}, nor {"wait":seconds}`,
  );
}
