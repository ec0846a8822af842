import { scrollToTop } from '../lab/scrolling';

/** Keeps an element at the top of the lab's text while its parts load, until the user acts. Returns a way to stop. */
export function keepAtTop(element: Element): () => void {
  const observer = new ResizeObserver(() => scrollToTop(element));
  const listeners = new AbortController();
  const stop = () => {
    observer.disconnect();
    listeners.abort();
  };

  observer.observe(element);
  for (const type of ['pointerdown', 'keydown', 'wheel', 'click'])
    addEventListener(type, stop, { capture: true, passive: true, signal: listeners.signal });

  return stop;
}
