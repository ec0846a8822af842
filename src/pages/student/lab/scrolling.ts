/** The scrolling part of the lab panel. */
export const labText = (): HTMLElement | null => document.getElementById('lab-text');

/** How far below the top of the visible text an element begins, in CSS pixels. */
const offsetInText = (element: Element, text: HTMLElement): number =>
  element.getBoundingClientRect().top - text.getBoundingClientRect().top;

/** Scrolls an element to the top of the text. Unlike `scrollIntoView`, this moves no panel around it. */
export function scrollToTop(element: Element | null | undefined): void {
  const text = labText();
  if (element && text) text.scrollBy(0, offsetInText(element, text) - 8);
}

/** Scrolls just far enough to show the end of an element that has grown. */
export function scrollIntoText(element: Element | null): void {
  const text = labText();
  if (!element || !text) return;
  text.scrollBy(0, Math.max(0, element.getBoundingClientRect().bottom + 8 - text.getBoundingClientRect().bottom));
}
