import { useSyncExternalStore } from 'react';
import { type PageName, pageOf } from '../pages';

const READABLE_PAGES: readonly PageName[] = [
  'home',
  'catalogue',
  'course',
  'finish',
  'incident',
  'instructors',
  'manual',
  'practice',
  'sandbox',
  'skills',
  'track',
];
const READABLE_PANELS = ['course', 'support'] as const;

export type ReadablePanel = (typeof READABLE_PANELS)[number];

function readingOfAddress(): ReadablePanel | 'page' | null {
  const page = pageOf(location.hash);
  if (page !== null) return READABLE_PAGES.includes(page) ? 'page' : null;

  const address = new URLSearchParams(location.hash.slice(1));
  return READABLE_PANELS.find((name) => address.has(name)) ?? null;
}

function onAddressChange(listener: () => void): () => void {
  addEventListener('hashchange', listener);
  return () => removeEventListener('hashchange', listener);
}

/** What the address names that can be read without the machines, if anything. */
export const useReading = () => useSyncExternalStore(onAddressChange, readingOfAddress);
