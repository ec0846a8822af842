/** A place in the manual as a URL fragment, such as `#manual=reference/grading&section=locks`. */
import { useSyncExternalStore } from 'react';
import type { Language } from '../../../text/translated';

interface Place {
  /** The page's path in the repository. */
  readonly path: string;
  /** The anchor of one of its headings. */
  readonly section?: string;
}

export const FIRST_PAGE = 'docs/instructors/README.md';

export const tutorialFor = (reader: 'students' | 'instructors'): string => `docs/${reader}/tutorial.md`;

const EXTENSIONS: Readonly<Record<Language, string>> = { en: '.md', ko: '.ko.md' };

/** Where the translation of an English page is, if it has one. */
export const translationOf = (path: string, language: Language): string => path.replace(/\.md$/, EXTENSIONS[language]);

/** `beside` is a fragment that the link keeps, such as the studio's `#draft=KEY`. */
export function manualLink({ path, section }: Place, beside = ''): string {
  const page = `manual=${path.replace(/^docs\/|\.md$/g, '')}`;
  const parts = [withoutManual(beside).slice(1), page, section && `section=${encodeURIComponent(section)}`];

  return `#${parts.filter(Boolean).join('&')}`;
}

/** Null if the fragment doesn't name the manual. */
export function placeIn(fragment: string): Place | null {
  const address = new URLSearchParams(fragment.slice(1));
  const page = address.get('manual');
  if (page === null) return null;

  return { path: page ? `docs/${page}.md` : FIRST_PAGE, section: address.get('section') ?? undefined };
}

export function withoutManual(fragment: string): string {
  const parts = fragment.slice(1).split('&');

  return `#${parts.filter((part) => !/^(manual|section)(=|$)/.test(part)).join('&')}`;
}

function onHashChange(notify: () => void): () => void {
  addEventListener('hashchange', notify);
  return () => removeEventListener('hashchange', notify);
}

export const useFragment = (): string => useSyncExternalStore(onHashChange, () => location.hash);
