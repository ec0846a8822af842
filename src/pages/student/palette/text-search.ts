import type { SearchItem } from './search';

/** What a pasted message has beyond its wording: the severity, quoted names, hosts and numbers. */
const PARTICULARS = /^\s*(error|warning):|\B'\S+'|\b(node)?\d\S*/g;
const WORD = /[가-힣]{2,}|[a-z][a-z\d]+/g;
/** The words that make a question, whatever it is about. */
const FILLER =
  /^(how|what|where|why|which|do|does|is|are|am|can|want|to|the|an|my|me|it|this|of|in|on|for|from|with|and|mean|어떻게|어디.*|무슨|무엇.*|뭐.*|싶.*|하나요|있나요|방법)$/;

const RESULTS_MAX = 8;
const NAME_WEIGHT = 1.5;

interface Document {
  readonly item: SearchItem;
  readonly names: string;
  readonly paragraphs: readonly string[];
}

/** With a space before each word, `includes` finds the beginnings of words. */
const spaced = (text: string) => ` ${text.toLowerCase().match(WORD)?.join(' ') ?? ''}`;

async function documentOf(item: SearchItem): Promise<Document> {
  const { title, keywords = [], detail = {}, text } = item;

  return {
    item,
    names: spaced([title.en, title.ko, ...keywords].join(' ')),
    paragraphs: [Object.values(detail).join(' '), ...((await text?.()) ?? [])].map(spaced),
  };
}

/** Drops an English ending, or a Korean particle or verb ending. Most Korean stems have two syllables. */
function stemOf(word: string): string {
  if (/[가-힣]/.test(word)) return word.slice(0, 2);

  return word.replace(/^(.{4,}?)(ing|ed|es|ences?|ent|ion|s|e)$/, '$1');
}

/**
 * Finds items for a question or an error message. An item's names and one of its paragraphs must have half of the
 * words, and rare words count more. It downloads every chapter.
 */
export async function searchText(items: readonly SearchItem[], query: string): Promise<SearchItem[]> {
  const words = query.normalize().toLowerCase().replace(PARTICULARS, ' ').match(WORD) ?? [];
  const stems = new Set(words.filter((word) => !FILLER.test(word)).map((word) => ` ${stemOf(word)}`));
  if (stems.size === 0) return [];

  const documents = await Promise.all(items.map(documentOf));
  const terms = [...stems].map((stem) => {
    const having = documents.filter(({ names, paragraphs }) =>
      [names, ...paragraphs].some((text) => text.includes(stem)),
    );
    return { stem, weight: Math.log(1 + documents.length / (1 + having.length)) };
  });

  function scoreOf(names: string, paragraph: string): number {
    const found = terms.filter(({ stem }) => names.includes(stem) || paragraph.includes(stem));
    if (found.length < terms.length / 2) return 0;

    return found.reduce((sum, { stem, weight }) => sum + weight * (names.includes(stem) ? NAME_WEIGHT : 1), 0);
  }

  return documents
    .map(({ item, names, paragraphs }) => ({
      item,
      score: Math.max(...paragraphs.map((each) => scoreOf(names, each))),
    }))
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score)
    .slice(0, RESULTS_MAX)
    .map(({ item }) => item);
}
