const BLINK_INTERVAL_MS = 600;

const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');

/** False if the user prefers reduced motion. */
export const mayBlink = () => !reducedMotion.matches;

/**
 * Blinks the cursor of a focused terminal with a timer. xterm's DOM renderer uses a CSS animation, which makes the
 * browser render 60 frames a second and delays messages from the engine.
 */
export function installCursorBlink(element: HTMLElement): void {
  let timer = 0;
  const restart = () => {
    clearInterval(timer);
    element.classList.remove('cursor-hidden');
    if (mayBlink() && element.contains(document.activeElement)) {
      timer = window.setInterval(() => element.classList.toggle('cursor-hidden'), BLINK_INTERVAL_MS);
    }
  };
  for (const event of ['focusin', 'focusout', 'keydown']) element.addEventListener(event, restart);
}
