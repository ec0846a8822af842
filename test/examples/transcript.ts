import { promptLine, type ScriptStep, stepAt } from '../../src/lab/format/script';

/** What a command printed, and its exit status. */
export interface Output {
  readonly stdout: string;
  readonly stderr: string;
  readonly status: number;
}

export interface ExampleStep extends ScriptStep, Output {
  /** The prompt and what is typed, as it stands in the file. */
  readonly typed: string;
}

export interface Example {
  /** Where it begins: a name of `starts`. */
  readonly start: string;
  readonly title: string;
  readonly steps: readonly ExampleStep[];
}

/** A file of examples: what stands before the first of them is a note to the reader. */
export interface Transcript {
  readonly note: string;
  readonly examples: readonly Example[];
}

/** A file that can't be read, or an output that the format has no form for. */
export class TranscriptError extends Error {}

const HEADING = /^=== (\S+): (.+)$/;
const STATUS = /^\[(\d+)\]$/;
/** The mark of a line on stderr. An empty one is the mark alone. */
const ERROR_MARK = '2>';
/** As `diff` has it. */
const UNENDED = '\\ No newline at end of output';

/**
 * Reads transcripts:
 *
 *     === START: what the example shows
 *     node1# command
 *     its output, to the byte
 *     2> what it prints on stderr
 *     [1]
 *
 * The last line is the exit status, left out where it is 0. The empty line before a heading is no output.
 */
export function parseTranscript(text: string): Transcript {
  const lines = text.replace(/\n$/, '').split('\n');
  const headings = lines.flatMap((line, at) => (HEADING.test(line) ? [at] : []));
  const examples = headings.map((at, index): Example => {
    const next = headings[index + 1];
    const end = next === undefined ? lines.length : next - 1;
    if (next !== undefined && lines[end] !== '') throw new TranscriptError(`line ${next + 1}: no empty line before it`);
    const [, start = '', title = ''] = HEADING.exec(lines[at] as string) ?? [];
    return { start, title, steps: readSteps(lines, at + 1, end) };
  });
  return { note: lines.slice(0, headings[0]).join('\n'), examples };
}

function readSteps(lines: readonly string[], from: number, end: number): ExampleStep[] {
  const steps: ExampleStep[] = [];
  let at = from;
  while (at < end) {
    const step = stepAt(lines, at);
    const begin = at + step.command.split('\n').length;
    const typed = lines.slice(at, begin).join('\n');
    at = begin;
    while (at < end && !promptLine.test(lines[at] as string)) at++;
    steps.push({ ...step, typed, ...readOutput(lines.slice(begin, at)) });
  }
  return steps;
}

function readOutput(lines: readonly string[]): Output {
  const status = STATUS.exec(lines.at(-1) ?? '');
  const printed = status ? lines.slice(0, -1) : lines;
  const isError = (line: string) => line.startsWith(ERROR_MARK);
  return {
    stdout: joined(printed.filter((line) => !isError(line))),
    stderr: joined(printed.filter(isError).map((line) => line.slice(ERROR_MARK.length + 1))),
    status: Number(status?.[1] ?? 0),
  };
}

function joined(lines: readonly string[]): string {
  if (lines.at(-1) === UNENDED) return lines.slice(0, -1).join('\n');
  return lines.map((line) => `${line}\n`).join('');
}

function split(text: string): string[] {
  if (text === '') return [];
  return text.endsWith('\n') ? text.slice(0, -1).split('\n') : [...text.split('\n'), UNENDED];
}

/** The text of an example, as `parseTranscript` reads it. */
export function formatExample({ start, title, steps }: Example): string {
  return [`=== ${start}: ${title}`, ...steps.flatMap(formatStep)].map((line) => `${line}\n`).join('');
}

function formatStep({ typed, stdout, stderr, status }: ExampleStep): string[] {
  const out = split(stdout);
  const misread = out.find((line) => [HEADING, STATUS, promptLine, /^2>/].some((form) => form.test(line)));
  if (misread !== undefined)
    throw new TranscriptError(`${typed}: this line of its output would be misread: ${misread}`);
  const errors = split(stderr).map((line) => (line === '' ? ERROR_MARK : `${ERROR_MARK} ${line}`));
  return [typed, ...out, ...errors, ...(status === 0 ? [] : [`[${status}]`])];
}

export function formatTranscript({ note, examples }: Transcript): string {
  return [...(note === '' ? [] : [note]), ...examples.map(formatExample)].join('\n');
}
