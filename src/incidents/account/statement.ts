import type { CauseKind } from '../../analysis/diagnosis/cause';
import { whyMessages } from '../../analysis/why/messages';
import { inBoth, type Language, type Translated } from '../../text/translated';
import type { Source } from '../evidence/source';
import { printable } from '../problems';
import { storyMessages } from '../story/messages';
import { accountMessages } from './messages';

/** One sentence of the summary, or a few that belong together. */
export interface Statement {
  readonly text: Translated;
  /** Of the event that it tells; null for one about a span or a state. */
  readonly time: number | null;
  /** The id that the diagnosis and the review give to the cause that it names. */
  readonly cause?: CauseKind;
  /** It only says that the files don't show an outage, its cause or the response. */
  readonly isUnknown?: true;
  readonly sources: readonly Source[];
}

/** So many of a statement's sources are cited. */
export const CITATIONS_MAX = 8;

export interface Words {
  readonly t: typeof accountMessages.en;
  readonly language: Language;
  list(names: readonly string[]): string;
  nodes(names: readonly string[]): string;
}

/** A longer list is cut. */
const NAMES_MAX = 8;

export function statement(words: (words: Words) => string, sources: readonly Source[] = []): Statement {
  const text = inBoth((language) => {
    const list = (names: readonly string[]) =>
      names.length > NAMES_MAX
        ? `${names.slice(0, NAMES_MAX).join(', ')} (+${names.length - NAMES_MAX})`
        : whyMessages[language].list([...names]);
    const nodes = (names: readonly string[]) => list(names.map(storyMessages[language].node));
    return printable(words({ t: accountMessages[language], language, list, nodes }));
  });
  return { text, time: null, sources };
}

/** An excerpt's summary moves these behind what it does show. `unknownEnd` comes after that anyway. */
const UNKNOWNS = ['unknownOutage', 'unknownCause', 'unknownResponse'] as const;
export type Fallback =
  | (typeof UNKNOWNS)[number]
  | 'unknownEnd'
  | 'noOutage'
  | 'noResponse'
  | 'nothingWrong'
  | 'nothingBeyondReview'
  | 'unknownBeyondReview';

/** What a section says when it has nothing else to tell. */
export const fallback = (key: Fallback): Statement => ({
  ...statement(({ t }) => t[key]),
  ...(UNKNOWNS.some((each) => each === key) && { isUnknown: true }),
});
