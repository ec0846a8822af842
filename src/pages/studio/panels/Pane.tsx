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

/** A pass or fail icon, so that the result doesn't depend on colour alone. */
export function Mark({ good, label }: { good: boolean; label: string }) {
  return (
    <svg className={`icon ${good ? 'is-good' : 'is-bad'}`} viewBox="0 0 16 16" role="img" aria-label={label}>
      <path d={good ? 'M3 8.5l3.2 3.3L13 4.5' : 'M4 4l8 8M12 4l-8 8'} />
    </svg>
  );
}
