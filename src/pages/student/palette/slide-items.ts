import { EXERCISES_2025 } from '../../../course/contents';
import { isOnPage, LAST_PAGE_2025, PAGES_2025 } from '../../../course/errata/pages-2025';
import type { LabSummary } from '../../../engine/ports';
import { inBoth } from '../../../text/translated';
import type { SearchItem } from './search';
import { searchMessages } from './search-messages';

/** The number stands alone or beside its word. A slide found in any other question would keep it from the text search. */
const PAGE_NUMBERS = [
  /^\s*(?:p\.?\s*)?(\d{1,3})p?\s*$/i,
  /(?:\b(?:slides?|page|pdf)|슬라이드|페이지)\s*(?:p\.?|#|number|번호)?\s*(\d{1,3})(?!\d)/i,
  /\b(\d{1,3})\s*(?:번째?)?\s*(?:쪽|페이지|슬라이드)/,
];

const GROUP = inBoth((language) => searchMessages[language].groups.slides);

/** For a query such as "slide 120": that page's errata, and the next lab. Only the 2025 edition's pages are known. */
export function slideItems(query: string, labs: readonly LabSummary[], open: (fragment: string) => void): SearchItem[] {
  const page = Number(PAGE_NUMBERS.map((pattern) => pattern.exec(query)?.[1]).find(Boolean) ?? 0);
  if (page < 1 || page > LAST_PAGE_2025) return [];

  const items: SearchItem[] = [];
  if (Object.keys(PAGES_2025).some((id) => isOnPage(id, page))) {
    items.push({
      title: inBoth((language) => searchMessages[language].errataOn(page)),
      group: GROUP,
      run: () => open(`#course=errata/${page}`),
    });
  }

  const exercise = EXERCISES_2025.find((each) => each.page >= page);
  const lab = labs.find(({ id }) => id === exercise?.lab);
  if (exercise && lab) {
    items.push({
      title: lab.title,
      group: GROUP,
      detail: inBoth((language) => searchMessages[language].labOn(exercise.page)),
      run: () => open(`#lab=${lab.id}`),
    });
  }

  return items;
}
