/** In em: Hangul is square, and a Latin letter is a little over half as wide. */
function letterWidth(letter: string): number {
  if (letter > '\u2000') return 1;
  if ("ilj.,:;|!'()/".includes(letter)) return 0.3;
  if ('mwMW@'.includes(letter)) return 0.86;
  return letter >= 'A' && letter <= 'Z' ? 0.68 : 0.56;
}

/** Estimates a text's width in the interface's font, so that a layout needs no browser. */
export function textWidth(text: string, fontSize: number): number {
  let width = 0;
  for (const letter of text) width += letterWidth(letter);
  return width * fontSize;
}

/** As much of a text as fits, with an ellipsis for the rest. */
export function shortened(text: string, width: number, fontSize: number, keeps: 'start' | 'end' = 'start'): string {
  if (textWidth(text, fontSize) <= width) return text;

  const letters = [...text];
  while (letters.length > 0 && textWidth(`${letters.join('')}…`, fontSize) > width) {
    if (keeps === 'start') letters.pop();
    else letters.shift();
  }
  return keeps === 'start' ? `${letters.join('')}…` : `…${letters.join('')}`;
}
