import type { Terminal } from '@xterm/xterm';

/** xterm has no public way to draw before its frame. Where a later version has none of this, it draws in the frame. */
interface Inside {
  readonly _core?: {
    _renderService?: { _renderDebouncer?: { _innerRefresh?(): void } };
    _selectionService?: { _refreshAnimationFrame?: number; _refresh?(): void };
  };
}

/** Makes the rows of what was written and lays them out while the next frame is awaited, which then only has to paint them. */
export function layOutEarly(xterm: Terminal): void {
  const { _renderService: renderer, _selectionService: selection } = (xterm as Inside)._core ?? {};
  // After scrolling the selection has all rows made once more, in the frame.
  if (selection?._refresh && selection._refreshAnimationFrame !== undefined) {
    cancelAnimationFrame(selection._refreshAnimationFrame);
    selection._refresh();
  }
  renderer?._renderDebouncer?._innerRefresh?.();
  xterm.element?.getBoundingClientRect();
}
