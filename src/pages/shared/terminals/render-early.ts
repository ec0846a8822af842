import type { Terminal } from '@xterm/xterm';

/**
 * xterm has no public API to render before its animation frame. All members are optional, so a version without them
 * just renders in the frame.
 */
interface XtermInternals {
  readonly _core?: {
    _renderService?: { _renderDebouncer?: { _innerRefresh?(): void } };
    _selectionService?: { _refreshAnimationFrame?: number; _refresh?(): void };
  };
}

/** Renders and lays out the written rows now, so that the next frame only has to paint them. */
export function renderEarly(xterm: Terminal): void {
  const { _renderService: renderer, _selectionService: selection } = (xterm as XtermInternals)._core ?? {};
  // After scrolling, the selection service would otherwise render every row again in the frame.
  if (selection?._refresh && selection._refreshAnimationFrame !== undefined) {
    cancelAnimationFrame(selection._refreshAnimationFrame);
    selection._refresh();
  }
  renderer?._renderDebouncer?._innerRefresh?.();
  xterm.element?.getBoundingClientRect();
}
