/** Marks the commands in some prose, and the sentences that may ask for a step that the text lacks. */
import { commandInSpan, markOf, SPAN, withBlockAfter } from '../explicit/marks';
import type { StepContent } from '../explicit/model';
import { newStep, printSteps } from '../explicit/print';
import type { Entry } from './entries';
import type { Passage } from './exercise';
import type { StepGuesser } from './steps';

export interface Findings {
  readonly asides: readonly Entry[];
  /** Commands that aren't written as code. */
  readonly strays: readonly Pick<Entry, 'command' | 'line'>[];
  /** The lines that speak of an edit that no step makes. */
  readonly omitted: readonly number[];
  /** Only inline code is new in a text that has been read before. */
  readonly isFirstReading: boolean;
}

interface Insertion {
  readonly from: number;
  readonly to: number;
  readonly marked?: StepContent;
  readonly blocks: readonly StepContent[];
}

/** `lines` are the part's, with the marks that they have already. */
export function markedProse(
  passage: Passage,
  lines: readonly string[],
  { asides, strays, omitted, isFirstReading }: Findings,
  guesser: StepGuesser,
): string[] {
  const { part, commands } = passage;
  const written = lines.join('\n');
  const wordsAt = (line: number) => part.lines[line - part.line] ?? '';
  const spans = [...written.matchAll(SPAN)].map(({ 0: span, index }) => ({ from: index, to: index + span.length }));
  const endOf = (line: number) => {
    const end = lines
      .slice(0, line - part.line + 1)
      .join('\n')
      .trimEnd().length;
    const to = spans.find(({ from, to }) => from < end && end < to)?.to ?? end;
    return { from: to, to };
  };

  const ofCommands = commands.flatMap((command): Insertion[] => {
    if (command.stated || !(command.span || isFirstReading)) return [];

    const [marked, ...blocks] = guesser.played(command, part);
    return [command.span ? { ...command.span, marked, blocks } : { ...endOf(command.line), blocks }];
  });
  const ofAsides = asides.flatMap((entry): Insertion[] =>
    entry.span ? [{ ...entry.span, marked: guesser.aside(entry, wordsAt(entry.line)), blocks: [] }] : [],
  );
  const ofStrays = strays.map(({ command, line }): Insertion => {
    const reading = { ...guesser.shown(line, wordsAt(line)), isHidden: true };
    return { ...endOf(line), blocks: [newStep(command, reading)] };
  });

  const taken = [...commands, ...asides.filter(({ span }) => span), ...strays].map(({ line }) => line);
  const sentences = isFirstReading ? new Set(omitted) : [];
  const ofSentences = [...sentences]
    .filter((line) => !taken.includes(line) && !lines[line - part.line]?.includes('<!-- sh'))
    .map(
      (line): Insertion => ({ ...endOf(line), marked: newStep('', guesser.shown(line, wordsAt(line))), blocks: [] }),
    );

  const insertions = [...ofCommands, ...ofAsides, ...ofStrays, ...ofSentences];
  return insertions
    .sort((one, other) => one.from - other.from)
    .reduceRight(inserted, written)
    .split('\n');
}

function inserted(prose: string, { from, to, marked, blocks }: Insertion): string {
  const span = prose.slice(from, to);
  const isAsWritten = !marked || commandInSpan(span.replaceAll('`', '')) === commandInSpan(marked.text);
  // A sentence's mark must not belong to the code that ends the sentence.
  const gap = marked && span === '' && prose[from - 1] === '`' ? '  ' : '';

  const head =
    prose.slice(0, from) + (isAsWritten ? span : `\`${marked.text}\``) + gap + (marked ? markOf(marked) : '');
  return withBlockAfter(head + prose.slice(to), head.length, printSteps(blocks));
}
