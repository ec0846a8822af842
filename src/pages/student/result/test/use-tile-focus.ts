import { type RefObject, useLayoutEffect } from 'react';

/** The place of the tile that had the focus when its grid was removed. */
let handedOver: number | undefined;

const tilesIn = (grid: HTMLElement | null) => [...(grid?.querySelectorAll<HTMLElement>('.tile') ?? [])];

/** When a card arrives, a compact grid replaces the full one. The keyboard stays on its tile. */
export function useTileFocus(box: RefObject<HTMLElement | null>, hasTiles: boolean): void {
  useLayoutEffect(() => {
    if (!hasTiles) return;

    const grid = box.current;
    if (handedOver !== undefined) tilesIn(grid)[handedOver]?.focus({ preventScroll: true });

    return () => {
      handedOver = tilesIn(grid).indexOf(document.activeElement as HTMLElement);
      // Only a grid of the same render takes it.
      queueMicrotask(() => {
        handedOver = undefined;
      });
    };
  }, [box, hasTiles]);
}
