import { use } from 'react';
import { create } from 'zustand';
import { ENTRIES, loadChapter } from '../../../lab/course/contents';
import type { Chapter, Entry } from '../../../lab/course/schema';
import { recordChapter } from './progress';

export const PAGES = ['contents', 'review', 'strengths'] as const;

type Route = Entry | (typeof PAGES)[number];

/** The page or chapter that the course panel shows. */
export const useRoute = create<{ route: Route }>()(() => ({ route: 'contents' }));

let lastScroll: { route: Route; top: number } | null = null;

/** Restores the scroll position on mount. On small screens the panel closes whenever a command is typed. */
export function restoreScroll(page: HTMLDivElement): () => void {
  const { route } = useRoute.getState();
  if (lastScroll?.route === route) page.scrollTop = lastScroll.top;
  return () => {
    lastScroll = { route, top: page.scrollTop };
  };
}

export function goTo(route: Route): void {
  if (typeof route === 'object') recordChapter(route.id);
  // If the URL points into the course, update it; otherwise a reload would return to the old page.
  if (/^#course(=[^&]*)?$/.test(location.hash))
    history.replaceState(null, '', typeof route === 'object' ? `#course=${route.id}` : '#course');
  useRoute.setState({ route });
}

/** Opens the chapter named in the URL, as in `#course=quorum`. */
function routeFromUrl(): void {
  const wanted = new URLSearchParams(location.hash.slice(1)).get('course');
  if (wanted) goTo(ENTRIES.find(({ id }) => id === wanted) ?? 'contents');
}
routeFromUrl();
window.addEventListener('hashchange', routeFromUrl);

const chapters = new Map<string, Promise<Chapter>>();

/** Suspends until the chapter has loaded. */
export function useChapter({ id }: Entry): Chapter {
  const chapter = chapters.get(id) ?? loadChapter(id);
  chapters.set(id, chapter);
  return use(chapter);
}
