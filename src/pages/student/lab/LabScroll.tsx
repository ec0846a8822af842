import type { ReactNode } from 'react';
import { useMessages } from '../../messages';
import { labMessages } from './messages';

/** The part of the column that scrolls. */
export function LabScroll({ children }: { children: ReactNode }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scrolled by keyboard
    <section className="lab-scroll" id="lab-text" tabIndex={0} aria-label={useMessages(labMessages).text}>
      {children}
    </section>
  );
}
