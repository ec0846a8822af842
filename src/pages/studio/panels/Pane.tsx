import type { ReactNode } from 'react';
import { useMessages } from '../../messages';
import type { PanelName } from '../layout';
import { studioMessages } from '../messages';

/** A panel with a fixed header and a scrolling body. */
export function Pane({ name, head, children }: { name: PanelName; head?: ReactNode; children: ReactNode }) {
  return (
    <section className="pane" aria-label={useMessages(studioMessages).panels[name]}>
      {head && <div className="pane-head">{head}</div>}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard */}
      <div className="pane-body" tabIndex={0}>
        {children}
      </div>
    </section>
  );
}
