import { labText } from '../lab/scrolling';

const MARGIN = 8;

/** Scrolls the lab's text as little as it takes to show an element, or its beginning if it is too tall. */
export function reveal(element: Element | null): void {
  const text = labText();
  if (!element || !text) return;

  const frame = text.getBoundingClientRect();
  const covered = text.querySelector('.goals.is-compact')?.clientHeight ?? 0;
  const { top, bottom } = element.getBoundingClientRect();
  const toEnd = Math.max(0, bottom + MARGIN + covered - frame.bottom);

  text.scrollBy(0, Math.min(toEnd, top - MARGIN - frame.top));
}
