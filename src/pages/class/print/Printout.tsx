import type { ReactNode } from 'react';
import { create } from 'zustand';
import { useMessages } from '../../messages';
import { classMessages } from '../messages';
import './paper.css';

/** The pages that are shown for printing, in place of the class page. */
export const usePrintout = create<{ pages: ReactNode }>()(() => ({ pages: null }));

export const showPrintout = (pages: ReactNode): void => usePrintout.setState({ pages });

export function Printout() {
  const words = useMessages(classMessages);
  const { pages } = usePrintout();
  if (!pages) return null;
  return (
    <main className="printout">
      <div className="top-bar">
        <button type="button" className="button primary" ref={(button) => button?.focus()} onClick={() => print()}>
          {words.printIt}
        </button>
        <button type="button" className="button" onClick={() => showPrintout(null)}>
          {words.back}
        </button>
      </div>
      {pages}
    </main>
  );
}
