const HALF_MS = 600;

const still = matchMedia('(prefers-reduced-motion: reduce)');

/** Whether the visitor wants things to move. */
export const mayBlink = () => !still.matches;

/**
 * Lets a terminal's cursor blink while it has the keyboard. xterm's own way, without WebGL, is an animation of colours, for
 * which browsers make sixty frames a second, and a frame that is under way holds back the engine's answers.
 */
export function blink(element: HTMLElement): void {
  let timer = 0;
  const show = () => {
    clearInterval(timer);
    element.classList.remove('cursor-hidden');
    if (mayBlink() && element.contains(document.activeElement)) {
      timer = window.setInterval(() => element.classList.toggle('cursor-hidden'), HALF_MS);
    }
  };
  for (const event of ['focusin', 'focusout', 'keydown']) element.addEventListener(event, show);
}
