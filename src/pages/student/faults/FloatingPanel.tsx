import { type ReactNode, useEffect, useRef } from 'react';
import { createPortal } from 'react-dom';
import { useMessages } from '../../messages';
import './faults.css';

const WIDTH = 400;

export interface Position {
  readonly x: number;
  readonly y: number;
}

/** A non-modal panel, so that the cluster stays visible and usable beside it. */
export function FloatingPanel(props: { title: string; at: Position; close: () => void; children: ReactNode }) {
  const { title, at, close, children } = props;
  const t = useMessages();
  const panel = useRef<HTMLElement>(null);
  useEffect(() => panel.current?.focus(), []);
  return createPortal(
    <section
      className="fault-panel"
      role="dialog"
      aria-label={title}
      tabIndex={-1}
      ref={panel}
      style={{ top: at.y, left: leftOfTopology(at.x) }}
      onKeyDown={(event) => event.key === 'Escape' && close()}
    >
      <div className="fault-head">
        <h2>{title}</h2>
        <button type="button" className="icon-button" aria-label={t.app.close} onClick={close}>
          <svg viewBox="0 0 16 16" aria-hidden="true">
            <path d="M4 4l8 8M12 4l-8 8" />
          </svg>
        </button>
      </div>
      {children}
    </section>,
    document.body,
  );
}

/** Returns the position nearest to `x` that doesn't cover the topology, if there is room for both. */
function leftOfTopology(x: number): number {
  const topologyLeft = document.querySelector('.picture-box')?.getBoundingClientRect().left ?? 0;
  const end = topologyLeft > WIDTH ? topologyLeft : innerWidth;
  return Math.max(4, Math.min(x, end - WIDTH));
}
