import { type RefObject, useLayoutEffect, useRef } from 'react';

const SLIDE_MS = 400;

interface Position {
  readonly x: number;
  readonly y: number;
  readonly place: string | undefined;
}

/** Offsets ignore a running animation, unlike a bounding box. */
export function positionOf(element: HTMLElement, root: HTMLElement): Position {
  let [x, y] = [0, 0];
  for (let at: Element | null = element; at instanceof HTMLElement && at !== root; at = at.offsetParent) {
    x += at.offsetLeft;
    y += at.offsetTop;
  }
  return { x, y, place: element.dataset.place };
}

/** After each render, lets every `data-slide` element whose `data-place` has changed slide from where it was. */
export function useSlide(root: RefObject<HTMLElement | null>): void {
  const positions = useRef(new Map<string | undefined, Position>());
  useLayoutEffect(() => {
    const before = positions.current;
    positions.current = new Map();
    if (!root.current || matchMedia('(prefers-reduced-motion: reduce)').matches) return;
    for (const element of root.current.querySelectorAll<HTMLElement>('[data-slide]')) {
      const [from, to] = [before.get(element.dataset.slide), positionOf(element, root.current)];
      positions.current.set(element.dataset.slide, to);
      if (!from || from.place === to.place) continue;
      const lifted = { zIndex: 3, boxShadow: 'var(--shadow)' };
      element.animate(
        [
          { ...lifted, translate: `${from.x - to.x}px ${from.y - to.y}px` },
          { ...lifted, translate: '0 0' },
        ],
        { duration: SLIDE_MS, easing: 'ease-in-out' },
      );
    }
  });
}
