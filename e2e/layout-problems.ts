// These run in the page, so they can use nothing outside their own bodies.

type Parts = Record<'lab' | 'step' | 'commandWords' | 'stage' | 'table' | 'refusal', string> & { pictures: string[] };

/** What falls short on the screen: the terminal's size, and panels that are missing, cut off or have to be scrolled. */
export function layoutProblems(parts: Parts): string[] {
  const shown = (selector: string) =>
    [...document.querySelectorAll<HTMLElement>(selector)].find((each) =>
      each.checkVisibility({ visibilityProperty: true }),
    );
  const areaOf = (element?: Element | null) => (element ? element.clientWidth * element.clientHeight : 0);
  const found: string[] = [];

  const terminal = shown('.terminal-panel');
  const screen = terminal?.querySelector('.xterm-screen');
  // The field that takes the keys is one cell large.
  const cell = terminal?.querySelector<HTMLElement>('.xterm-helper-textarea')?.style;
  const columns = Math.round((screen?.clientWidth ?? 0) / (Number.parseFloat(cell?.width ?? '') || 7));
  const rows = terminal?.querySelector('.xterm-rows')?.children.length ?? 0;
  if (columns < 80 || rows < 24) found.push(`the terminal has ${rows} rows of ${columns} columns`);

  const place = shown('[role=tab] .terminal-tab')?.closest('.terminal-area');
  for (const selector of [parts.lab, parts.stage]) {
    const panel = shown(selector);
    if (areaOf(panel) >= areaOf(place)) found.push(`${selector} is larger than the terminal with its tabs`);
    if (!panel || panel.scrollWidth > panel.clientWidth) found.push(`${selector} is missing or cut off`);
  }
  if (!shown(parts.step)) found.push('there is no step');
  for (const word of document.querySelectorAll(parts.commandWords))
    if (word.clientHeight > 1.5 * Number.parseFloat(getComputedStyle(word).lineHeight))
      found.push(`${word.textContent} is broken in its command`);

  const picture = parts.pictures.map(shown).find(Boolean);
  const excess =
    picture && Math.max(picture.scrollHeight - picture.clientHeight, picture.scrollWidth - picture.clientWidth);
  if (excess === undefined || excess > 1) found.push(`the picture overflows by ${excess} px`);
  const refusal = shown(parts.refusal);
  const holder = refusal?.closest(`${parts.stage}, .under-terminals`);
  if (refusal && refusal.getBoundingClientRect().bottom > (holder?.getBoundingClientRect().bottom ?? 0) + 1)
    found.push('the refusal is cut off');
  return found;
}

/** What needs scrolling on the stage, and the addresses that break across lines there or in the lab's text. */
export function stageProblems(parts: Parts): string[] {
  const problems: string[] = [];
  for (const box of document.querySelectorAll([parts.stage, ...parts.pictures].join())) {
    // A long table scrolls down, since its text may not shrink.
    const below = box.querySelector(`:scope > ${parts.table}`) ? 0 : box.scrollHeight - box.clientHeight;
    const excess = Math.max(below, box.scrollWidth - box.clientWidth);
    if (excess > 1) problems.push(`${box.className} overflows by ${excess} px`);
  }
  for (const panel of document.querySelectorAll(`${parts.stage}, ${parts.lab}`)) {
    const texts = document.createTreeWalker(panel, NodeFilter.SHOW_TEXT);
    while (texts.nextNode())
      for (const match of texts.currentNode.textContent?.matchAll(/\d+(\.\d+){3}/g) ?? []) {
        const range = new Range();
        range.setStart(texts.currentNode, match.index);
        range.setEnd(texts.currentNode, match.index + match[0].length);
        const lines = new Set([...range.getClientRects()].filter(({ width }) => width > 0).map(({ top }) => top));
        if (lines.size > 1) problems.push(`${match[0]} breaks in "${texts.currentNode.textContent}"`);
      }
  }
  return problems;
}
