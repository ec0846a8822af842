declare global {
  interface Navigator {
    /** Only Chromium has it, and only on secure pages. */
    readonly keyboard?: { lock(codes: readonly string[]): Promise<void> };
  }
}

/**
 * Ctrl+W erases a word in a terminal, but on Windows and Linux the browser keeps that key to close the tab. A page gets it
 * only in full screen. Elsewhere it sees just the Ctrl, and has the browser ask before the tab closes.
 */
export function guardControlW(): void {
  // It takes effect whenever the page enters full screen. A frame may not lock keys.
  navigator.keyboard?.lock(['KeyW']).catch(() => {});

  let isControlDown = false;
  for (const type of ['keydown', 'keyup', 'pointermove', 'pointerdown'] as const)
    addEventListener(
      type,
      ({ ctrlKey }) => {
        isControlDown = ctrlKey;
      },
      { capture: true },
    );

  addEventListener('beforeunload', (event) => {
    if (isControlDown && document.activeElement?.closest('.xterm')) event.preventDefault();
  });
}
