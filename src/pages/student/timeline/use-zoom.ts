import { select } from 'd3-selection';
import { type D3ZoomEvent, zoom, zoomIdentity } from 'd3-zoom';
import { type Ref, type RefObject, useEffect, useImperativeHandle, useRef, useState } from 'react';
import type { Millis } from '../../../world/time';
import type { Axis, Range } from './axis';

/** The shortest time span that can be zoomed to. */
const SPAN_MIN = 2_000;

export interface Zoom {
  /** Magnifies around the playhead. */
  by(factor: number): void;
}

interface ZoomOptions {
  readonly axis: Axis;
  readonly whole: Range;
  readonly playhead: Millis;
  /** Receives null when everything is in view. */
  readonly setRange: (range: Range | null) => void;
  /** Whether a drag that begins at this element pans. */
  readonly pans: (target: Element) => boolean;
}

/**
 * Wheel, pinch and drag on an element. The transform maps milliseconds straight to pixels, so it stays valid while the
 * history grows. The shown range belongs to the caller: gestures report to it, and it is copied back after each render.
 */
export function useZoom(box: RefObject<HTMLDivElement | null>, handle: Ref<Zoom>, options: ZoomOptions): void {
  const [behavior] = useState(() => zoom<HTMLDivElement, unknown>());
  const latest = useRef(options);
  const isCopying = useRef(false);

  useEffect(() => {
    const element = box.current;
    if (!element) return;
    behavior
      .filter((event: WheelEvent | MouseEvent | TouchEvent) => {
        if (event.type === 'wheel') return event.ctrlKey || !scrolls(element.parentElement);
        if ('touches' in event) return event.touches.length > 1 || latest.current.pans(event.target as Element);
        return event.type === 'mousedown' && event.button === 0 && latest.current.pans(event.target as Element);
      })
      .clickDistance(3)
      .on('zoom', ({ transform }: D3ZoomEvent<HTMLDivElement, unknown>) => {
        if (isCopying.current) return;
        const { axis, whole, setRange } = latest.current;
        const [from, to] = [Math.round(transform.invertX(axis.left)), Math.round(transform.invertX(axis.right))];
        setRange(from <= whole.from && to >= whole.to ? null : { from, to });
      });
    const selection = select(element).call(behavior);
    return () => {
      selection.on('.zoom', null);
    };
  }, [box, behavior]);

  useEffect(() => {
    latest.current = options;
    const { axis, whole } = options;
    const { shown, left, right } = axis;
    if (!box.current || right <= left) return;
    // An incident is shown with room around it, which may reach past the present.
    const [first, last] = [Math.min(whole.from, shown.from), Math.max(whole.to, shown.to)];
    const scaleFor = (span: number) => (right - left) / span;
    const scale = scaleFor(shown.to - shown.from);
    behavior
      .extent([
        [left, 0],
        [right, 1],
      ])
      .translateExtent([
        [first, Number.NEGATIVE_INFINITY],
        [last, Number.POSITIVE_INFINITY],
      ])
      .scaleExtent([scaleFor(last - first), scaleFor(Math.min(SPAN_MIN, last - first))]);
    isCopying.current = true;
    select(box.current).call(behavior.transform, zoomIdentity.translate(left - shown.from * scale, 0).scale(scale));
    isCopying.current = false;
  });

  useImperativeHandle(handle, () => ({
    by(factor) {
      const { axis, playhead } = latest.current;
      if (box.current) select(box.current).call(behavior.scaleBy, factor, [axis.clampedX(playhead), 0]);
    },
  }));
}

const scrolls = (element: Element | null): boolean => element !== null && element.scrollHeight > element.clientHeight;
