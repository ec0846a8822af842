import { use } from 'react';
import { create } from 'zustand';
import { loadChapter, loadOutputs } from '../../../course/chapters';
import { ENTRIES } from '../../../course/contents';
import type { Chapter, Entry, Outputs } from '../../../course/schema';
import { recordChapter } from './progress';

export const PAGES = ['contents', 'glossary', 'errata'] as const;

type Route = Entry | (typeof PAGES)[number];

/** The page or chapter that the course panel shows. `term` is the glossary entry that a link asked for. */
export const useRoute = create<{ route: Route; term?: string }>()(() => ({ route: 'contents' }));

let lastScroll: { route: Route; top: number } | null = null;

/** Restores the scroll position on mount. On small screens the panel closes whenever a command is typed. */
export function restoreScroll(page: HTMLDivElement): () => void {
  const { route } = useRoute.getState();
  if (lastScroll?.route === route) page.scrollTop = lastScroll.top;
  return () => {
    lastScroll = { route, top: page.scrollTop };
  };
}

function hashOf(route: Route, term: string | undefined): string {
  if (typeof route === 'object') return `#course=${route.id}`;
  if (route === 'errata') return '#course=errata';
  if (route !== 'glossary') return '#course';
  return term ? `#course=glossary/${term}` : '#course=glossary';
}

export function goTo(route: Route, term?: string): void {
  if (typeof route === 'object') recordChapter(route.id);
  // If the URL points into the course, update it; otherwise a reload would return to the old page.
  if (/^#course(=[^&]*)?$/.test(location.hash)) history.replaceState(null, '', hashOf(route, term));
  useRoute.setState({ route, term });
}

/** Opens the page named in the URL, as in `#course=quorum` or `#course=glossary/split-brain`. */
function routeFromUrl(): void {
  const [wanted, term] = new URLSearchParams(location.hash.slice(1)).get('course')?.split('/') ?? [];
  if (wanted === 'glossary' || wanted === 'errata') goTo(wanted, term);
  else if (wanted) goTo(ENTRIES.find(({ id }) => id === wanted) ?? 'contents');
}
routeFromUrl();
window.addEventListener('hashchange', routeFromUrl);

interface LoadedChapter {
  readonly chapter: Chapter;
  readonly outputs: Outputs;
}

const chapters = new Map<string, Promise<LoadedChapter>>();

/** Suspends until the chapter has loaded. */
export function useChapter({ id }: Entry): LoadedChapter {
  const loaded =
    chapters.get(id) ??
    Promise.all([loadChapter(id), loadOutputs(id)]).then(([chapter, outputs]) => ({ chapter, outputs }));
  chapters.set(id, loaded);
  return use(loaded);
}
