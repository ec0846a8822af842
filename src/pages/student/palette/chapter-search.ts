import { loadChapter } from '../../../course/chapters';
import { ENTRIES } from '../../../course/contents';
import { inBoth } from '../../../text/translated';
import type { SearchItem } from './search';
import { searchMessages } from './search-messages';

const GROUP = inBoth((language) => searchMessages[language].groups.chapterText);

/** What a pasted message has beyond its wording: the severity, quoted names, hosts and numbers. */
const PARTICULARS = /^\s*(error|warning):|\B'\S+'|\S*\d\S*/g;

function paragraphsOf(content: unknown): string[] {
  if (typeof content === 'string') return content.toLowerCase().split('\n');

  return typeof content === 'object' && content !== null ? Object.values(content).flatMap(paragraphsOf) : [];
}

/** The chapters in which one paragraph has every word of the query. It downloads them all. */
export async function searchChapters(query: string, open: (fragment: string) => void): Promise<SearchItem[]> {
  const wording = query.normalize().toLowerCase().replace(PARTICULARS, ' ');
  const words = wording.match(/[\p{L}_-]{2,}/gu);
  if (!words) return [];

  const hasWords = (paragraph: string) => words.every((word) => paragraph.includes(word));
  const chapters = await Promise.all(ENTRIES.map(({ id }) => loadChapter(id)));
  const found = ENTRIES.filter((_, at) => paragraphsOf(chapters[at]).some(hasWords));

  return found.map(({ id, title }) => ({ title, group: GROUP, run: () => open(`#course=${id}`) }));
}
