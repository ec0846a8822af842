import { type RefObject, useEffect, useRef } from 'react';
import { labText, offsetInText } from './scrolling';

/** The text waits until the reader has left it alone for this long. */
const READER_MS = 1_500;
/** Where the next step begins afterwards, as a share of the height. The goal that was just met stays in sight above it. */
const NEXT_STEP_AT = 0.2;
const READER_EVENTS = ['wheel', 'touchmove', 'pointerdown', 'keydown'] as const;

/**
 * Brings what follows `step` into view whenever `progress` grows; null is unknown progress. It never moves the focus, never
 * scrolls back, and leaves a reader alone who has scrolled to another part of the text. If the step has an `unread` block, it
 * goes only as far as that.
 */
export function useLeading(step: RefObject<HTMLElement | null>, progress: number | null, unread: number | null): void {
  const stopAt = useRef(unread);
  useEffect(() => {
    stopAt.current = unread;
  }, [unread]);
  const known = useRef<number | null>(null);
  const reader = useRef<{ at: number; top: number } | null>(null);

  useEffect(() => {
    const text = labText();
    const listening = new AbortController();
    const note = () => {
      reader.current = { at: performance.now(), top: reader.current?.top ?? text?.scrollTop ?? 0 };
    };
    for (const type of READER_EVENTS) text?.addEventListener(type, note, { passive: true, signal: listening.signal });
    return () => listening.abort();
  }, []);

  useEffect(() => {
    if (progress === null) return;
    const before = known.current;
    known.current = progress;
    if (progress <= (before ?? -1)) return;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const lead = () => {
      const [text, done] = [labText(), step.current];
      if (!text || !done) return;
      const wait = (reader.current?.at ?? Number.NEGATIVE_INFINITY) + READER_MS - performance.now();
      if (wait > 0) {
        timer = setTimeout(lead, wait);
        return;
      }
      const top = offsetInText(done, text);
      const hasScrolled = reader.current !== null && reader.current.top !== text.scrollTop;
      // On a return to the lab, earlier steps have been read.
      const unreadBlock = stopAt.current === null ? done.querySelector('.puzzle-win') : done.children[stopAt.current];
      const rest = before === null ? undefined : unreadBlock;
      const next = rest ? offsetInText(rest, text) : top + done.getBoundingClientRect().height;
      const distance = next - NEXT_STEP_AT * text.clientHeight;
      if (distance <= 0 || (hasScrolled && top >= text.clientHeight)) return;
      reader.current = null;
      const isAnimated = before !== null && !matchMedia('(prefers-reduced-motion: reduce)').matches;
      text.scrollBy({ top: distance, behavior: isAnimated ? 'smooth' : 'instant' });
    };
    lead();
    return () => clearTimeout(timer);
  }, [step, progress]);
}
