import type { Page } from '@playwright/test';

/** The texts on the page that are smaller than 12 px, cut off or covered. What can be scrolled into view isn't cut off. */
export const illegibleTexts = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const SIZE_MIN = 12;
    /** A glyph's box is a little higher than a tight line. */
    const TOLERANCE = 2;

    const sizeOf = (element: Element) => {
      const matrix = element instanceof SVGGraphicsElement ? element.getScreenCTM() : null;
      const scale = matrix ? Math.hypot(matrix.a, matrix.b) : element.currentCSSZoom;
      return Number.parseFloat(getComputedStyle(element).fontSize) * scale;
    };

    const placeOf = (element: Element, line: DOMRect) => {
      // A row places its name and its pills by itself, outside the box for what flows.
      const isPlaced = element.closest('.is-machine-row :is(.card-face, .chip-box)') !== null;
      const bounds = isPlaced ? '.is-machine-row, .fitted-flow > .chip-box' : '.fitted';

      for (let parent: Element | null = element; parent; parent = parent.parentElement) {
        const { overflowX, overflowY, display } = getComputedStyle(parent);
        if (display === 'contents' || display === 'inline') continue;

        const box = parent.getBoundingClientRect();
        if (box.width <= 1 && overflowX !== 'visible') return 'for screen readers';
        const overflows = [
          ...(line.top < box.top - TOLERANCE || line.bottom > box.bottom + TOLERANCE ? [overflowY] : []),
          ...(line.left < box.left - 1 || line.right > box.right + 1 ? [overflowX] : []),
        ];
        if (overflows.some((overflow) => overflow === 'auto' || overflow === 'scroll')) return 'scrolled away';
        // Equipment doesn't clip, but what spills from it lands on its neighbour.
        if (overflows.some((overflow) => overflow !== 'visible' || parent.matches(bounds))) return 'cut off';
      }
      return 'in view';
    };

    // Rows scroll under a sticky head or foot, and out from under it again.
    const isSticky = (element: Element | null): boolean =>
      element !== null && (getComputedStyle(element).position === 'sticky' || isSticky(element.parentElement));

    const isCovered = (element: Element, line: DOMRect) =>
      [0.1, 0.5, 0.9].some((share) => {
        const stack = document.elementsFromPoint(line.left + share * line.width, line.top + line.height / 2);
        const depth = stack.findIndex((each) => each.contains(element));
        return stack
          .slice(0, Math.max(0, depth))
          .some((each) => getComputedStyle(each).backgroundColor.startsWith('rgb(') && !isSticky(each));
      });

    const found = new Set<string>();
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const text = texts.currentNode.textContent?.trim();
      const element = texts.currentNode.parentElement;
      if (!text || !element?.checkVisibility({ visibilityProperty: true, opacityProperty: true })) continue;
      if (element.closest('.xterm')) continue;

      const report = (problem: string) =>
        found.add(`${problem}: "${text}" in ${element.closest('[class]')?.getAttribute('class')}`);
      const range = new Range();
      range.selectNodeContents(texts.currentNode);
      for (const line of range.getClientRects()) {
        const place = placeOf(element, line);
        if (line.width === 0 || line.bottom < 0 || line.right < 0 || place === 'for screen readers') continue;

        if (sizeOf(element) < SIZE_MIN - 0.01) report(`${sizeOf(element)} px`);
        if (place === 'cut off') report(place);
        if (place === 'in view' && isCovered(element, line)) report('covered');
      }
    }
    return [...found];
  });
