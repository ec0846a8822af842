import type { ReactNode } from 'react';
import { useMessages } from '../../messages';
import { sessionActions } from '../../shared/state/session';
import './why.css';

const close = () => sessionActions.select(null);

/** The frame of the panel below the topology that describes the selected item. */
export function Explanation(props: { className: string; title: string; note?: string; children: ReactNode }) {
  const { className, title, note, children } = props;
  return (
    <aside className={`why ${className}`} aria-label={title} onKeyDown={(event) => event.key === 'Escape' && close()}>
      <header>
        <h2>{title}</h2>
        <span className="why-agent">{note}</span>
        <button type="button" className="icon-button" aria-label={useMessages().app.close} onClick={close}>
          <svg viewBox="0 0 16 16" aria-hidden="true">
            <path d="M4 4l8 8M12 4l-8 8" />
          </svg>
        </button>
      </header>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolled by keyboard */}
      <section className="why-body" tabIndex={0} aria-label={title}>
        {children}
      </section>
    </aside>
  );
}
