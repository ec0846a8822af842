import { optionList } from '../../kit/options';
import { program } from '../../kit/program';
import { displayWidth, expandTabs } from '../../kit/width';
import { gnu } from '../../options';
import { complain, eachInput, linesOf, quoted } from './common';

interface Line {
  /** The prefix with the white space around it, or just the indentation. */
  readonly margin: string;
  /** Empty for a line that is copied as it is. */
  readonly text: string;
}

type Paragraph = [Line, ...Line[]];

/** Whether a paragraph's second line may have this margin, for each way of joining lines. */
const JOINS = {
  plain: (first: string, second: string) => first === second,
  crown: () => true,
  tagged: (first: string, second: string) => first !== second,
  split: () => false,
};

/** The real fmt refuses a greater width: see examples/fmt-widths.txt. */
const MAX_WIDTH = 2500;
/** The manual's default for how far a line may run past --goal. */
const GOAL_SLACK = 10;

const columns = (text: string) => displayWidth(expandTabs(text));

function splitMargin(line: string, prefix: string): Line {
  if (!line.trimStart().startsWith(prefix)) return { margin: line, text: '' };
  const text = line.trimStart().slice(prefix.length).trimStart();
  return { margin: text === '' ? line.trimEnd() : line.slice(0, -text.length), text: text.trimEnd() };
}

function paragraphsOf(lines: readonly Line[], joins: typeof JOINS.plain): Paragraph[] {
  const paragraphs: Paragraph[] = [];
  for (const line of lines) {
    const [first, second] = paragraphs.at(-1) ?? [];
    const fits = second ? JOINS.plain : joins;
    if (first?.text && line.text && fits(expandTabs((second ?? first).margin), expandTabs(line.margin)))
      paragraphs.at(-1)?.push(line);
    else paragraphs.push([line]);
  }
  return paragraphs;
}

/** Returns a line's words, each with the spaces that follow it. */
function wordsOf({ text }: Line, isUniform: boolean): string[] {
  return (expandTabs(text).match(/[^ ]+ */g) ?? []).map((word) => {
    if (word.endsWith(' ') && !isUniform) return word;
    const endsSentence = /[.?!][)\]'"]*( {2,})?$/.test(word);
    return word.trimEnd() + (endsSentence ? '  ' : ' ');
  });
}

/** Adds words to a line until it reaches `goal`, or the next word would pass `width`. */
function wrap(paragraph: Paragraph, isUniform: boolean, width: number, goal: number): string {
  const [first, second = first] = paragraph;
  const [opening, ...words] = paragraph.flatMap((each) => wordsOf(each, isUniform));
  if (opening === undefined) return `${first.margin}\n`;

  let done = '';
  let line = first.margin + opening;
  for (const word of words) {
    if (columns(line) > goal || columns(line + word.trimEnd()) > width) {
      done += `${line.trimEnd()}\n`;
      line = second.margin;
    }
    line += word;
  }
  return `${done}${line.trimEnd()}\n`;
}

/** fmt: refills paragraphs. It fills one line at a time, so its breaks can differ from GNU's, which evens them out. */
export const fmt = program(
  gnu(
    optionList(
      'crown: -c, --crown-margin',
      '-p, --prefix=STRING',
      'split: -s, --split-only',
      'tagged: -t, --tagged-paragraph',
      'uniform: -u, --uniform-spacing',
      '-w, --width=WIDTH',
      '-g, --goal=WIDTH',
    ),
    { rewrite: (argv) => argv.map((word, i) => (i === 1 && /^-\d+$/.test(word) ? `-w${word.slice(1)}` : word)) },
  ),
  async (process, options) => {
    const sizes = [...options.values('width'), ...options.values('goal')];
    const invalid = sizes.find((size) => !/^\d+$/.test(size) || Number(size) > MAX_WIDTH);
    if (invalid !== undefined) {
      const reason = /^\d+$/.test(invalid) ? ': Numerical result out of range' : '';
      return complain(process, `invalid width: ${quoted(invalid)}${reason}`);
    }

    const width = Number(
      options.value('width') ?? (options.has('goal') ? Number(options.value('goal')) + GOAL_SLACK : 75),
    );
    const goal = Number(options.value('goal') ?? width);
    if (goal > width) return complain(process, `invalid width: ${quoted(String(goal))}: Numerical result out of range`);

    const prefix = options.value('prefix')?.trim() ?? '';
    const joins = JOINS[(['split', 'crown', 'tagged'] as const).find((mode) => options.has(mode)) ?? 'plain'];
    return eachInput(process, options.operands, async (text) => {
      const lines = linesOf(text).map((line) => splitMargin(line, prefix));
      const wrapped = paragraphsOf(lines, joins).map((each) => wrap(each, options.has('uniform'), width, goal));
      await process.stdout.write(wrapped.join(''));
    });
  },
);
