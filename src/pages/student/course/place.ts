import { use } from 'react';
import { create } from 'zustand';
import { ENTRIES, loadChapter } from '../../../lab/course/contents';
import type { Chapter, Entry } from '../../../lab/course/schema';
import { noteChapter } from './progress';

export const PAGES = ['contents', 'review', 'strengths'] as const;

type Place = Entry | (typeof PAGES)[number];

/** What the panel shows. */
export const usePlace = create<{ place: Place }>()(() => ({ place: 'contents' }));

let left: { place: Place; top: number } | null = null;

/** A small screen closes the panel for each command that is typed: it opens again where it was. */
export function keepScroll(page: HTMLDivElement): () => void {
  const { place } = usePlace.getState();
  if (left?.place === place) page.scrollTop = left.top;
  return () => {
    left = { place, top: page.scrollTop };
  };
}

export function goTo(place: Place): void {
  if (typeof place === 'object') noteChapter(place.id);
  // An address that has led here follows, or a reload would lead back.
  if (/^#course(=[^&]*)?$/.test(location.hash))
    history.replaceState(null, '', typeof place === 'object' ? `#course=${place.id}` : '#course');
  usePlace.setState({ place });
}

/** `#course=quorum` leads to a chapter. */
function followAddress(): void {
  const wanted = new URLSearchParams(location.hash.slice(1)).get('course');
  if (wanted) goTo(ENTRIES.find(({ id }) => id === wanted) ?? 'contents');
}
followAddress();
window.addEventListener('hashchange', followAddress);

const chapters = new Map<string, Promise<Chapter>>();

/** Suspends until it has come. */
export function useChapter({ id }: Entry): Chapter {
  const chapter = chapters.get(id) ?? loadChapter(id);
  chapters.set(id, chapter);
  return use(chapter);
}
