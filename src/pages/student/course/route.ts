import { use } from 'react';
import { create } from 'zustand';
import { loadChapter, loadOutputs } from '../../../course/chapters';
import { ENTRIES } from '../../../course/contents';
import type { Chapter, Entry, Outputs } from '../../../course/schema';
import { navigate } from '../pages';
import { recordChapter } from './progress';

export const PAGES = ['contents', 'glossary', 'errata'] as const;

type Route = Entry | (typeof PAGES)[number];

/** The page or chapter that is being read. `term` is the section, glossary entry or slide that a link asked for. */
export const useRoute = create<{ route: Route; term?: string }>()(() => ({ route: 'contents' }));

function hashOf(route: Route, term: string | undefined): string {
  if (typeof route === 'object') return `#course=${route.id}`;
  if (route === 'errata') return '#course=errata';
  if (route !== 'glossary') return '#course';
  return term ? `#course=glossary/${term}` : '#course=glossary';
}

interface LoadedChapter {
  readonly chapter: Chapter;
  readonly outputs: Outputs;
}

const chapters = new Map<string, Promise<LoadedChapter>>();

function download(id: string): Promise<LoadedChapter> {
  const loading: Promise<LoadedChapter> = Promise.all([loadChapter(id), loadOutputs(id)]).then(([chapter, outputs]) => {
    const value = { chapter, outputs };
    // Without these fields, React suspends even for a settled promise, and then keeps its fallback for 300 ms.
    Object.assign(loading, { status: 'fulfilled', value });
    return value;
  });

  return loading;
}

function chapterOf({ id }: Entry): Promise<LoadedChapter> {
  const loaded = chapters.get(id) ?? download(id);
  chapters.set(id, loaded);
  return loaded;
}

/** Resolves when the chapters that were asked for so far have arrived or failed. */
export const chaptersSettled = (): Promise<unknown> => Promise.allSettled(chapters.values());

function show(route: Route, term?: string): void {
  if (typeof route === 'object') {
    recordChapter(route.id);
    // The panel may not be open yet. It reports a failure.
    chapterOf(route).catch(() => {});
  }
  useRoute.setState({ route, term });
}

/** Turns to a page as a link would, so that Back and a reload work. */
export const goTo = (route: Route, term?: string): void => navigate(hashOf(route, term));

/** Opens the page named in the URL, as in `#course=quorum` or `#course=glossary/split-brain`. */
function routeFromUrl(): void {
  const [wanted, term] = new URLSearchParams(location.hash.slice(1)).get('course')?.split('/') ?? [];
  if (wanted === 'glossary' || wanted === 'errata') show(wanted, term);
  else if (wanted !== undefined) show(ENTRIES.find(({ id }) => id === wanted) ?? 'contents', term);
}
routeFromUrl();
window.addEventListener('hashchange', routeFromUrl);

/** Suspends until the chapter has loaded. */
export const useChapter = (entry: Entry): LoadedChapter => use(chapterOf(entry));
