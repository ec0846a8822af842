import { flushSync } from 'react-dom';

/** The place of the text before the first step. */
export const OVERVIEW = -1;

/** The bar counts the steps. A number that differs from its count may be cited in the text, and stays. */
export const withoutNumber = (title: string, at: number): string => title.replace(new RegExp(`^${at + 1}[.)] +`), '');

/** Opens a step at the reader's request, and moves the focus to its heading. Progress in a terminal leaves the focus there. */
export function turnTo(step: number, open: (step: number) => void): void {
  flushSync(() => open(step));
  document.querySelector<HTMLElement>('.lab-scroll [aria-current="step"] > h2')?.focus({ preventScroll: true });
}
