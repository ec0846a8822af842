/** Reads explicit Markdown. No sentence has any influence on a step. */
import { lineAt, type Problem, problemIn } from '../../lab/format/problem';
import { commandsIn } from './commands';
import { FENCE, type Fenced, fencedAt } from './fences';
import { frontMatterOf, normalized } from './front-matter';
import { marksIn, withoutMarks } from './marks';
import { EXPLICIT } from './messages';
import { type Cell, EXERCISE_FILE, type ExerciseStep, type ExplicitExercise, type Reading } from './model';
import { continued, newStep } from './print';
import { KEYWORDS, readWords, type Words } from './words';

type Unnumbered = Omit<ExerciseStep, 'index'>;

const COMMANDS = /^(sh|bash|shell|console)$/;

class CellReader {
  readonly cells: Cell[] = [];
  readonly problems: Problem[] = [];
  #count = 0;

  constructor(
    readonly lines: readonly string[],
    readonly file: string,
  ) {}

  /** Reads the cell that begins at a line, and returns the index of the line after it. */
  read(at: number): number {
    const block = fencedAt(this.lines, at);
    const [steps, end] = block ? this.#block(block) : this.#prose(at);
    this.cells.push({
      kind: block ? 'block' : 'prose',
      line: at + 1,
      lines: this.lines.slice(at, end),
      steps: steps.map((step) => ({ ...step, index: this.#count++ })),
    });
    return end;
  }

  #prose(at: number): [Unnumbered[], number] {
    let end = at;
    while (end < this.lines.length && !FENCE.test(this.lines[end] as string)) end++;

    const prose = this.lines.slice(at, end).join('\n');
    const steps = marksIn(prose).map(({ from, comment, command, info }): Unnumbered => {
      const line = at + lineAt(prose, from);
      const wordsLine = at + lineAt(prose, comment);
      const words = readWords(info);
      const reading = this.#readingOf(words, wordsLine, command !== undefined);
      const text = command ?? withoutMarks(this.lines[line - 1] ?? '').trim();

      const content = newStep(text, reading ?? { action: 'show', machines: [], doubts: [] }, 'sh');
      return { ...content, input: words.input, form: command === undefined ? 'sentence' : 'inline', line, wordsLine };
    });
    return [steps, end];
  }

  #block({ info, lines, at, end }: Fenced): [Unnumbered[], number] {
    if (/^(output|error)/.test(info)) return [[], end];

    const words = readWords(info);
    const hasPrompts = words.language === 'console';
    const isTyped = COMMANDS.test(words.language) && (!hasPrompts || lines.some((line) => line.startsWith('$ ')));
    const reading = this.#readingOf(words, at + 1, isTyped || words.stated.file !== undefined);
    if (!reading) return [[], end];

    const place = { form: 'block', line: at + 2, wordsLine: at + 1 } as const;
    const text = lines.map((line) => line.trimEnd()).join('\n');
    if (reading.file || !isTyped) return [[{ ...newStep(text, reading, words.language), ...place }], end];

    const input = this.#attached('input', end);
    const output = this.#attached('output', input?.end ?? end);
    const steps = commandsIn(lines, hasPrompts).map(({ at: offset, ...command }, index, all): Unnumbered => {
      const own = index === 0 ? reading : continued(reading);
      const step = { ...newStep(command.text, own), ...command, ...place, line: place.line + offset };
      if (index < all.length - 1) return step;

      return {
        ...step,
        input: input?.lines.map((line) => line.trimEnd()) ?? words.input,
        inputLine: input && input.at + 2,
        output: [...command.output, ...(output?.lines ?? [])],
      };
    });
    return [steps, (output ?? input)?.end ?? end];
  }

  #attached(info: string, from: number): Fenced | undefined {
    let at = from;
    while (at < this.lines.length && /^[\s>]*$/.test(this.lines[at] as string)) at++;

    const block = fencedAt(this.lines, at);
    return block?.info === info ? block : undefined;
  }

  #readingOf({ stated, unknown: [stranger] }: Words, line: number, isPlayable: boolean): Reading | undefined {
    const isEnough = stated.action === 'show' || (isPlayable && stated.machines !== undefined);
    if (isEnough && !stranger) return { action: 'run', machines: [], doubts: [], ...stated };

    const mistake = stranger ? EXPLICIT.unknownWord(stranger, KEYWORDS.join(', ')) : EXPLICIT.unstated();
    this.problems.push(problemIn(this.file, mistake, line));
    return undefined;
  }
}

/** `file` is for messages. */
export function readExplicit(markdown: string, file = EXERCISE_FILE): ExplicitExercise {
  const { head, body, title, duration, settings, problems } = frontMatterOf(normalized(markdown));
  const reader = new CellReader(body.split('\n'), file);
  for (let at = head.split('\n').length - 1; at < reader.lines.length;) at = reader.read(at);

  const { cells } = reader;
  const steps = cells.flatMap((cell) => cell.steps);

  return {
    title,
    duration,
    settings,
    cells,
    steps,
    problems: [...problems.map((problem) => ({ ...problem, file })), ...reader.problems],
  };
}
