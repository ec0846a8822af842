/** Divides what a check says into a card's short title and the line below it. */
import { inBoth, joined, type Translated } from '../../text/translated';
import type { Card } from '../card';
import { MESSAGES } from '../messages';
import { namesIn } from '../words/tokens';

export type Heading = Pick<Card, 'title' | 'seen'>;

const TITLE_LENGTH_MAX = 80;

/** A full stop or colon inside a quoted error or parentheses ends nothing. */
const SENTENCE_END = /(?<=\.)\s+(?![^“]*”|[^(“]*\))/;
const BEFORE_OUTPUT = /^(.{20,}?): (?![^“]*”|[^(“]*\))(.+)/s;
const LONG_COMMAND = /“(\S+) [^”]{25,}”/;
/** Its quotation is an author's sentence, which says nothing if it is cut like a command. */
const UNMET_CONDITION = /” (was not|stopped being) true/;
/** It tells what the test did, and not what went wrong. */
const SETUP = /^(In a test, [^,]* (was|were) \w+ed\.$|The test (first|ran the) )/;
/** Its reason is in the next sentence. */
const BARE_FAILURE = /^\S+ can't start on \S+\. /;

export function sentencesOf(text: Translated): [Translated, ...Translated[]] {
  const [en = '', ...moreEn] = text.en.split(SENTENCE_END);
  const [ko = '', ...moreKo] = text.ko.split(SENTENCE_END);
  if (moreEn.length === 0 || moreKo.length === 0) return [text];
  if (moreEn.length === moreKo.length) return [{ ko, en }, ...moreEn.map((en, at) => ({ ko: moreKo[at] ?? '', en }))];

  return [
    { ko, en },
    { ko: moreKo.join(' '), en: moreEn.join(' ') },
  ];
}

/** Whether a text has every significant word of another, which would then only repeat it. */
function covers(text: Translated, other: Translated): boolean {
  const words = new Set(namesIn(text.en.toLowerCase()));
  return namesIn(other.en.toLowerCase()).every(
    (word) => words.has(word) || /^(the|there|is|an?|on|of|has)$/.test(word),
  );
}

function splitOutput(sentence: Translated): { title: Translated; output?: Translated } {
  if (sentence.en.length <= TITLE_LENGTH_MAX || UNMET_CONDITION.test(sentence.en)) return { title: sentence };

  const short = inBoth((language) =>
    sentence[language].replace(/^[^“]*“[^”]*”(?= )/, (start) => start.replace(LONG_COMMAND, '“$1 …”')),
  );
  if (!BEFORE_OUTPUT.test(short.en) || !BEFORE_OUTPUT.test(short.ko)) return { title: short };

  return {
    title: inBoth((language) => short[language].replace(BEFORE_OUTPUT, '$1.')),
    output: inBoth((language) => short[language].replace(BEFORE_OUTPUT, '$2')),
  };
}

/** The last sentence, with the one before it if it refers to that. */
function lastOf(sentences: readonly Translated[]): Translated | undefined {
  const last = sentences.at(-1);
  return last && /^Its? /.test(last.en) ? joined(...sentences.slice(-2)) : last;
}

/** `obstacle` is where a request is refused, or why a resource fails. It says more than the rest of `seen`. */
export function headingOf(seen: Translated, obstacle?: Translated): Heading {
  const sentences = sentencesOf(seen);
  const main = sentences.find(({ en }) => !SETUP.test(en)) ?? sentences[0];
  const { title, output } = splitOutput(main);

  const others = sentences.filter((each) => each !== main);
  const setup = others.find(({ en }) => SETUP.test(en));
  const detail = obstacle && joined(...sentencesOf(obstacle).slice(0, BARE_FAILURE.test(obstacle.en) ? 2 : 1));
  const outcome =
    detail && !covers(title, detail) ? detail : (output ?? lastOf(others.filter((each) => each !== setup)));

  const below = [setup, outcome].filter((each) => each !== undefined);
  return below.length > 0 ? { title, seen: joined(...below) } : { title };
}

/** For a state that only the test's copy was in: the cluster beside the card may show another. */
export function asSeenInTest(heading: Heading): Heading {
  const { title, seen } = heading;
  if (/\b(a|the) test\b/i.test(`${title.en} ${seen?.en ?? ''}`)) return heading;

  return seen ? { title, seen: MESSAGES.inTest(seen) } : { title: MESSAGES.inTest(title) };
}
