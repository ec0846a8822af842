import type { Passage } from './passages';

/** So many words in a row are rarely the same by chance. */
const RUN_LENGTH = 8;

/** Case, punctuation, numbers and line breaks don't count as differences. */
const WORD = /[a-z]+/gi;

const SYNTAX = [
  // A usage line with the indented lines that continue it, up to a column of explanation.
  /^ *[Uu]sage:( \S+)*(\n {6,}\S+( \S+)*)*/,
  // A rule of a grammar, likewise.
  /\w+ :=.*(\n {6,}\S+( \S+)*)*/,
  // The synopsis of a manual page.
  /^\$ .*/,
  // Any other synopsis: a command's name, then brackets, with no column of explanation.
  /^[ \t]*([\w-]+ ){0,4}([[{|]|(?<=\w )<)\S*( \S+)*$/,
  // A directive, also when it is commented out.
  /^#?[\w.]+ ?= ?\S+/,
  // Operands.
  /\[[^\]\n]*\]|<[^>\n]*>|\{[^}\n]*\}/,
  // Options, paths, identifiers and alternatives.
  /(?<!\S)(-\S+|\S*([=/_|$%]|\.\w)\S*)/,
];
const ANY_SYNTAX = new RegExp(SYNTAX.map(({ source }) => source).join('|'), 'gm');

/** Words that a passage has in common with an original. */
export interface SharedRun extends Passage {
  readonly original: string;
}

const wordsOf = (text: string): string[] => text.toLowerCase().match(WORD) ?? [];

/** Every run of a text's words, in order. */
function runsOf(text: string): string[] {
  const words = wordsOf(text);
  return words.slice(RUN_LENGTH - 1).map((_, at) => words.slice(at, at + RUN_LENGTH).join(' '));
}

/** Gives the first original of each run that has one. Ours are indexed, because the originals are far larger. */
function findRuns(runs: ReadonlySet<string>, originals: readonly string[], read: (name: string) => string) {
  const vocabulary = new Set([...runs].flatMap((run) => run.split(' ')));
  const found = new Map<string, string>();

  for (const original of originals) {
    const words = wordsOf(read(original));
    let known = 0;
    words.forEach((word, at) => {
      known = vocabulary.has(word) ? known + 1 : 0;
      if (known < RUN_LENGTH) return;
      const run = words.slice(at + 1 - RUN_LENGTH, at + 1).join(' ');
      if (runs.has(run) && !found.has(run)) found.set(run, original);
    });
  }
  return found;
}

/** Joins overlapping runs, and keeps those that are still long enough without their syntax. */
function sharedIn(passage: Passage, found: ReadonlyMap<string, string>): SharedRun[] {
  const { text } = passage;
  const words = [...text.matchAll(WORD)].map(({ 0: word, index }) => ({ start: index, end: index + word.length }));
  const spans: { start: number; end: number; original: string }[] = [];

  runsOf(text).forEach((run, at) => {
    const original = found.get(run);
    const first = words[at];
    const last = words[at + RUN_LENGTH - 1];
    if (original === undefined || !first || !last) return;
    const previous = spans.at(-1);
    if (previous && first.start < previous.end) previous.end = last.end;
    else spans.push({ start: first.start, end: last.end, original });
  });

  const prose = text.replace(ANY_SYNTAX, (syntax) => ' '.repeat(syntax.length));
  return spans
    .filter(({ start, end }) => wordsOf(prose.slice(start, end)).length >= RUN_LENGTH)
    .map(({ start, end, original }) => ({ ...passage, text: text.slice(start, end).replace(/\s+/g, ' '), original }));
}

/** Finds where passages repeat eight or more words of an original, not counting synopses and directives. */
export function sharedRuns(
  passages: readonly Passage[],
  originals: readonly string[],
  read: (name: string) => string,
): SharedRun[] {
  const found = findRuns(new Set(passages.flatMap(({ text }) => runsOf(text))), originals, read);
  return passages.flatMap((passage) => sharedIn(passage, found));
}
