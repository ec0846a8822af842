import { type RefObject, useLayoutEffect, useState } from 'react';

/**
 * The greatest height, before zooming, that an element has had since its box was last resized. A picture that is fitted
 * to it doesn't grow and shrink with every event.
 */
export function useTallest(element: RefObject<HTMLElement | null>, box: object): number {
  const [tallest, setTallest] = useState({ box, height: 0 });
  useLayoutEffect(() => {
    const measured = element.current;
    if (!measured) return;
    const observer = new ResizeObserver(() => {
      const height = measured.offsetHeight;
      setTallest((old) => (old.box === box && old.height >= height ? old : { box, height }));
    });
    observer.observe(measured);
    return () => observer.disconnect();
  }, [element, box]);
  return tallest.box === box ? tallest.height : 0;
}
