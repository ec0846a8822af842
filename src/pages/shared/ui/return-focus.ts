import { afterPaint } from '../state/after-paint';

const CONTROLS = 'button:not(:disabled), a[href], input:not(:disabled), [tabindex="0"]';

/**
 * Notes where the focus is, and returns a function that puts it back. If that control is removed or disabled by what
 * was chosen, the focus goes to the nearest one that is left.
 */
export function rememberFocus(): () => void {
  const opener = document.activeElement;
  const ancestors: Element[] = [];
  for (let each = opener?.parentElement; each && each !== document.body; each = each.parentElement)
    ancestors.push(each);

  const focusNearest = () => {
    if (document.activeElement !== document.body) return;

    ancestors
      .flatMap((ancestor) => (ancestor.isConnected ? (ancestor.querySelector<HTMLElement>(CONTROLS) ?? []) : []))
      .at(0)
      ?.focus({ preventScroll: true });
  };

  return () => {
    if (opener instanceof HTMLElement || opener instanceof SVGElement) opener.focus({ preventScroll: true });
    afterPaint(focusNearest);
  };
}
