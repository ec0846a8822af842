import { promptLine, type ScriptStep, stepAt } from '../../src/simulation/scripts/script';

/** What a command printed, and its exit status. */
export interface Output {
  readonly stdout: string;
  readonly stderr: string;
  readonly status: number;
}

export interface ExampleStep extends ScriptStep, Output {
  /** The prompt and the command, as written in the file. */
  readonly typed: string;
}

export interface Example {
  /** Where it begins: a name of `starts`. */
  readonly start: string;
  readonly title: string;
  readonly steps: readonly ExampleStep[];
}

/** The first line of a file, which says where its outputs come from. */
const SOURCE_LINES = {
  /** `record.ts` reproduces every output with the real tools. */
  recorded: "Source: recorded from Debian 12's tools",
  /** The same with the current tools. The examples start from `current/file`. */
  recordedCurrent: "Source: recorded from Debian 13's tools",
  /** The outputs guard against changes, and are no evidence of what the real tools print. */
  snapshot: 'Source: snapshot of the simulator',
};

type Source = keyof typeof SOURCE_LINES;

/** A file of examples. The text between the source line and the first example is a note to the reader. */
export interface Transcript {
  readonly source: Source;
  readonly note: string;
  readonly examples: readonly Example[];
}

/** A file that can't be read, or an output that the format cannot represent. */
export class TranscriptError extends Error {}

const HEADING = /^=== (\S+): (.+)$/;
const STATUS = /^\[(\d+)\]$/;
/** The mark of a line on stderr. An empty one is the mark alone. */
const ERROR_MARK = '2>';
/** The same marker as in `diff`. */
const UNENDED = '\\ No newline at end of output';

/**
 * Reads transcripts:
 *
 *     Source: snapshot of the simulator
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
  const source = (Object.keys(SOURCE_LINES) as Source[]).find((each) => SOURCE_LINES[each] === lines[0]);
  if (!source) throw new TranscriptError(`line 1 must be "${Object.values(SOURCE_LINES).join('" or "')}"`);
  const headings = lines.flatMap((line, at) => (HEADING.test(line) ? [at] : []));
  const examples = headings.map((at, index): Example => {
    const next = headings[index + 1];
    const end = next === undefined ? lines.length : next - 1;
    if (next !== undefined && lines[end] !== '') throw new TranscriptError(`line ${next + 1}: no empty line before it`);
    const [, start = '', title = ''] = HEADING.exec(lines[at] as string) ?? [];
    return { start, title, steps: readSteps(lines, at + 1, end) };
  });
  return { source, note: lines.slice(1, headings[0]).join('\n'), examples };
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

export function formatTranscript({ source, note, examples }: Transcript): string {
  return [`${SOURCE_LINES[source]}\n${note}`, ...examples.map(formatExample)].join('\n');
}
