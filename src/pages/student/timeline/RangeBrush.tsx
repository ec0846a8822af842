import { brushX, type D3BrushEvent } from 'd3-brush';
import { select } from 'd3-selection';
import { useEffect, useRef, useState } from 'react';
import { useMessages } from '../../messages';
import type { Axis, Range } from './axis';
import { timelineMessages } from './messages';

export const BRUSH_HEIGHT = 16;

interface RangeBrushProps {
  readonly axis: Axis;
  readonly width: number;
  readonly selection: Range | null;
  readonly setSelection: (range: Range | null) => void;
}

/** A strip along the time axis on which a range is selected by dragging. The lanes offer the same by keyboard. */
export function RangeBrush({ axis, width, selection, setSelection }: RangeBrushProps) {
  const t = useMessages(timelineMessages);
  const group = useRef<SVGGElement>(null);
  const [brush] = useState(() => brushX<unknown>());
  const isDragging = useRef(false);

  useEffect(() => {
    // The axis moves with the clock, and the selection must not be moved under the pointer.
    if (!group.current || isDragging.current) return;
    brush
      .extent([
        [axis.left, 0],
        [axis.right, BRUSH_HEIGHT],
      ])
      .on('start end', ({ type, selection: pixels, sourceEvent }: D3BrushEvent<unknown>) => {
        if (!sourceEvent) return;
        isDragging.current = type === 'start';
        const [from, to] = (pixels ?? []) as number[];
        if (type === 'end')
          setSelection(
            from === undefined || to === undefined ? null : { from: axis.timeAt(from), to: axis.timeAt(to) },
          );
      });
    const pixels = selection && ([axis.clampedX(selection.from), axis.clampedX(selection.to)] as [number, number]);
    select(group.current)
      .call(brush)
      .call(brush.move, pixels && pixels[0] < pixels[1] ? pixels : null);
  });

  return (
    <svg className="range-brush" width={width} height={BRUSH_HEIGHT} aria-hidden="true">
      {!selection && (
        <text x={axis.left} y={12}>
          {t.selectHint}
        </text>
      )}
      <g ref={group} />
    </svg>
  );
}
