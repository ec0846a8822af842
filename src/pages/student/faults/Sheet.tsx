import { type ReactNode, useEffect, useRef } from 'react';
import { createPortal } from 'react-dom';
import { useMessages } from '../../messages';
import './faults.css';

const WIDTH = 400;

export interface SheetPlace {
  readonly x: number;
  readonly y: number;
}

/** Lies over the page without blocking it: the cluster stays in sight beside it. */
export function Sheet(props: { title: string; at: SheetPlace; close: () => void; children: ReactNode }) {
  const { title, at, close, children } = props;
  const page = useMessages();
  const panel = useRef<HTMLElement>(null);
  useEffect(() => panel.current?.focus(), []);
  return createPortal(
    <section
      className="fault-bench"
      role="dialog"
      aria-label={title}
      tabIndex={-1}
      ref={panel}
      style={{ top: at.y, left: besidePicture(at.x) }}
      onKeyDown={(event) => event.key === 'Escape' && close()}
    >
      <div className="fault-head">
        <h2>{title}</h2>
        <button type="button" className="icon-button" aria-label={page.app.close} onClick={close}>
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

/** As near to the button as leaves the picture in sight, where there is room for both. */
function besidePicture(x: number): number {
  const picture = document.querySelector('.picture-box')?.getBoundingClientRect().left ?? 0;
  const end = picture > WIDTH ? picture : innerWidth;
  return Math.max(4, Math.min(x, end - WIDTH));
}
