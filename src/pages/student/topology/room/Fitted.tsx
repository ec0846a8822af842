import { type ReactNode, useEffect, useLayoutEffect, useRef } from 'react';
import { useDrawing } from '../drawing';
import type { Size } from '../layout/geometry';
import { fitDetail } from './detail';

interface FittedProps {
  /** Of the thing that it fills. */
  readonly size: Size;
  /** How many things were left out beforehand, since so many never fit. */
  readonly unrendered?: number;
  /** Describes what shares its box, so that it is fitted again when that changes. */
  readonly neighbours?: string;
  readonly children: ReactNode;
}

/** Wraps its children like text, and leaves out as much detail as it must. */
export function Fitted({ size, unrendered = 0, neighbours, children }: FittedProps) {
  const { scene, layout, selectedResource } = useDrawing();
  const flow = useRef<HTMLDivElement>(null);
  const fitted = useRef('');

  useLayoutEffect(() => {
    const element = flow.current;
    if (!element) return;
    // Measuring forces a layout, and a clock that ticks changes no width.
    const describe = () =>
      [
        size.width,
        size.height,
        layout.scale,
        scene.isDetailed,
        selectedResource,
        unrendered,
        neighbours,
        element.textContent?.replace(/\d(?=[\d.]* ?(s\b|초))/g, '0'),
      ].join();
    if (describe() === fitted.current) return;

    fitDetail(element, unrendered);
    fitted.current = describe();
  });

  // A font that arrives, a timer that grows and a tab that comes to the front change the height without a render.
  useEffect(() => {
    const element = flow.current;
    if (!element) return;
    let frame = 0;
    const refit = () => fitDetail(element, unrendered);
    const observer = new ResizeObserver(() => {
      if (element.offsetHeight > (element.parentElement?.clientHeight ?? 0)) frame = requestAnimationFrame(refit);
    });

    observer.observe(element);
    document.fonts.addEventListener('loadingdone', refit);
    return () => {
      observer.disconnect();
      cancelAnimationFrame(frame);
      document.fonts.removeEventListener('loadingdone', refit);
    };
  }, [unrendered]);

  return (
    <div className="fitted">
      <div className="fitted-flow" ref={flow}>
        {children}
      </div>
    </div>
  );
}

/** Where `Fitted` says how many things it has left out. It is never left out itself. */
export function HiddenCount() {
  return <span className="chip-more" />;
}
