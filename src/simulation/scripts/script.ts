import type { Mistake } from '../../text/mistake';
import { SCRIPTS } from './mistakes';

/** A command line for one machine, including its heredocs. */
export interface ScriptStep {
  readonly machine: string;
  readonly user: string;
  readonly command: string;
  /** Line in the file, from 1. */
  readonly line: number;
}

/** A syntax error in a script, with its line. */
export class ScriptError extends Error {
  constructor(
    readonly line: number,
    readonly mistake: Mistake,
  ) {
    super(`line ${line}: ${mistake.message.en}`);
  }
}

const NO_BREAK_SPACE = '\u00a0';

/** Matches a machine's prompt and the command after it. */
export const promptLine = /^(?:([a-z_][a-z0-9_-]*)@)?([a-z][a-z0-9-]*)([#$]) (.*)$/;

/**
 * Reads a script of the form `node1# command` (or `user@node1$ command`), a line each. The lines of a heredoc and the
 * continuation of a line that ends in `\` follow without prompt. Lines that begin with `# ` are comments.
 */
export function parseScript(text: string): ScriptStep[] {
  const steps: ScriptStep[] = [];
  const lines = text.split(/\r?\n/);
  for (let i = 0; i < lines.length; i++) {
    const line = (lines[i] as string).trimEnd();
    if (line === '' || line === '#' || line.startsWith('# ') || line.startsWith('#!')) continue;
    const step = stepAt(lines, i);
    steps.push(step);
    i += step.command.split('\n').length - 1;
  }
  return steps;
}

/** Parses the step that begins at a line, including its continuation lines. */
export function stepAt(lines: readonly string[], at: number): ScriptStep {
  const line = (lines[at] as string).trimEnd();
  if (line.includes(NO_BREAK_SPACE)) throw new ScriptError(at + 1, SCRIPTS.space());
  const match = promptLine.exec(line);
  if (!match) throw new ScriptError(at + 1, SCRIPTS.prompt(line));
  let i = at;
  let command = match[4] as string;
  while (command.endsWith('\\') && i + 1 < lines.length) command += `\n${lines[++i]}`;
  for (const delimiter of heredocs(command)) {
    for (;;) {
      const next = lines[++i];
      if (next === undefined) throw new ScriptError(at + 1, SCRIPTS.heredoc(delimiter));
      command += `\n${next}`;
      if (next.trim() === delimiter) break;
    }
  }
  return {
    machine: match[2] as string,
    user: match[1] ?? (match[3] === '#' ? 'root' : 'student'),
    command,
    line: at + 1,
  };
}

/** The prompts of the lines that directive.ts reads. */
export const DIRECTIVES = ['wait', 'fault'];

/** Whether a step waits or injects a fault. A machine among `names` that has such a name takes precedence. */
export const isDirective = ({ machine }: Pick<ScriptStep, 'machine'>, names: readonly string[] = []): boolean =>
  DIRECTIVES.includes(machine) && !names.includes(machine);

const RANGE_MAX = 32;

/** Repeats a step with a prompt like `node1-3#` for each of those machines, unless that is one of the machines' `names`. */
export function expandRanges(steps: readonly ScriptStep[], names: ReadonlySet<string> = new Set()): ScriptStep[] {
  return steps.flatMap((step) => {
    const [, stem, first = '', last] = /^(.*\D)(\d+)-(\d+)$/.exec(step.machine) ?? [];
    const length = Number(last) - Number(first) + 1;
    if (!(length > 1 && length <= RANGE_MAX) || names.has(step.machine)) return step;
    const numbered = (at: number) => String(Number(first) + at).padStart(first.length, '0');
    return Array.from({ length }, (_, at) => ({ ...step, machine: stem + numbered(at) }));
  });
}

/** Delimiters of the heredocs that a command line opens; `<<` within quotes opens none. */
function heredocs(command: string): string[] {
  const parts = /\\.|'[^']*'|"(?:\\.|[^"\\])*"|<<<|<<-?\s*(['"]?)([A-Za-z_][A-Za-z0-9_]*)\1/gs;
  return [...command.matchAll(parts)].flatMap((match) => match[2] ?? []);
}
