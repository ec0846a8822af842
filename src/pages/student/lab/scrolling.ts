const MARGIN = 8;

/** Gives the keyboard to the text or the result, whichever the column shows. */
export function focusColumn(): void {
  document.querySelector<HTMLElement>('.lab-scroll:not([hidden] *)')?.focus({ preventScroll: true });
}

/**
 * Scrolls as little as it takes to show an element of the column or of a pane, or its beginning if it is too tall.
 * Unlike `scrollIntoView`, this moves no panel around it.
 */
export function reveal(element: Element | null): void {
  const scroller = element?.closest('.lab-scroll, .goals > .goal-list, .under-terminals');
  if (!element || !scroller) return;

  const frame = scroller.getBoundingClientRect();
  const { top, bottom } = element.getBoundingClientRect();
  const toEnd = Math.max(0, bottom + MARGIN - frame.bottom);

  scroller.scrollBy(0, Math.min(toEnd, top - MARGIN - frame.top));
}
