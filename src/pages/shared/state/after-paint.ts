/** Calls `act` after the next paint. Hidden tabs don't paint, so they use a short timer instead. */
export function afterPaint(act: () => void): void {
  if (document.visibilityState === 'hidden') {
    setTimeout(act, 50);
    return;
  }
  requestAnimationFrame(() => setTimeout(act));
}
