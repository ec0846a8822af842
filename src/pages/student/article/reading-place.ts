import { entryState, noteInEntry } from '../history-entry';

/** Browsers limit how often an entry of the history may be rewritten. */
const NOTE_AFTER_MS = 200;
const BLOCKS = '.course-page > :not(.course-text), .course-text > *';

/**
 * Keeps the reader at the same paragraph while figures load or the column changes its width, and after a reload, Back or
 * Forward. Sets `--read` of the scroller's parent to the part that has been read. Returns a function that stops it.
 */
export function keepReadingPlace(scroller: HTMLElement): () => void {
  const address = location.href;
  let { place } = entryState();
  let restoredTop = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;

  const blocks = () => [...scroller.querySelectorAll(BLOCKS)];
  const offsetOf = (block: Element) => scroller.getBoundingClientRect().top - block.getBoundingClientRect().top;

  const showProgress = () => {
    const range = scroller.scrollHeight - scroller.clientHeight;
    scroller.parentElement?.style.setProperty('--read', String(range > 0 ? scroller.scrollTop / range : 0));
  };

  const note = () => {
    const hasMoved = String(entryState().place) !== String(place);
    if (hasMoved && location.href === address) noteInEntry({ place });
  };

  const follow = () => {
    showProgress();
    // The page may still be too short for the place that was asked for.
    if (scroller.scrollTop === restoredTop) return;

    const all = blocks();
    const first = all.find((block) => offsetOf(block) < block.clientHeight);
    place = first && scroller.scrollTop > 0 ? [all.indexOf(first), offsetOf(first)] : undefined;
    restoredTop = scroller.scrollTop;

    clearTimeout(timer);
    timer = setTimeout(note, NOTE_AFTER_MS);
  };

  const restore = () => {
    const block = place && blocks()[place[0]];
    const distance = place && block ? place[1] - offsetOf(block) : 0;
    if (Math.abs(distance) >= 1) {
      scroller.scrollTop += distance;
      restoredTop = scroller.scrollTop;
    }
    showProgress();
  };

  const observer = new ResizeObserver(restore);
  for (const element of [scroller, ...scroller.children]) observer.observe(element);

  const listeners = new AbortController();
  scroller.addEventListener('scroll', follow, { passive: true, signal: listeners.signal });
  // A link may be followed before the timer has run.
  addEventListener('click', note, { capture: true, signal: listeners.signal });

  return () => {
    observer.disconnect();
    listeners.abort();
    clearTimeout(timer);
  };
}
