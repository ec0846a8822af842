import type { Place } from './document';
import type { Pattern } from './pattern';

interface Found {
  readonly place: Place;
  readonly wrapped: boolean;
}

/** Where a pattern matches in a line: each match's beginning and end. */
export function matchesIn(lines: readonly string[], line: number, { regex, spansLines }: Pattern): [number, number][] {
  const text = spansLines ? lines.slice(line).join('\n') : (lines[line] ?? '');
  const end = (lines[line] ?? '').length;
  const found: [number, number][] = [];
  regex.lastIndex = 0;
  for (let match = regex.exec(text); match && match.index <= end; match = regex.exec(text)) {
    found.push([match.index, match.index + match[0].length]);
    if (match[0] === '') regex.lastIndex++;
  }
  return found;
}

/** The next match behind a place, or the one before it. */
export function findFrom(
  lines: readonly string[],
  pattern: Pattern,
  from: Place,
  forward: boolean,
  wraps: boolean,
): Found | null {
  const step = forward ? 1 : -1;
  for (let by = 0; by <= lines.length; by++) {
    const at = from.line + by * step;
    const line = ((at % lines.length) + lines.length) % lines.length;
    const wrapped = at !== line || by === lines.length;
    if (wrapped && !wraps) return null;
    const all = matchesIn(lines, line, pattern).map(([start]) =>
      Math.min(start, Math.max(0, (lines[line] ?? '').length - 1)),
    );
    const fits = all.filter((ch) => by > 0 || (forward ? ch > from.ch : ch < from.ch));
    const ch = forward ? fits[0] : fits.at(-1);
    if (ch !== undefined) return { place: { line, ch }, wrapped };
  }
  return null;
}
