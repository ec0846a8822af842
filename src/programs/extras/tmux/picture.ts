import { BLANK, type Cell } from '../../kit/screen';
import type { Pane } from './pane';
import type { Window } from './window';

export const YELLOW = '\x1b[30;43m';
/** By which neighbours are lines too: above 1, below 2, left 4, right 8. */
const LINES = '││││─┘┐┤─└┌├─┴┬┼';

function cellOf({ screen, scrolled, area }: Pane, x: number, y: number): Cell {
  const position = scrolled === null || y > 0 ? '' : `[${scrolled}/${screen.history.length}]`;
  const text = position[x - area.width + position.length];
  if (text) return { text, style: YELLOW };
  const at = y - (scrolled ?? 0);
  const row = at < 0 ? screen.history.at(at) : screen.rows[at];
  // Half of a wide character would push the line beside it away.
  return x === area.width - 1 && row?.[x + 1]?.text === '' ? BLANK : (row?.[x] ?? BLANK);
}

const covers = ({ area }: Pane, x: number, y: number, margin = 0) =>
  x >= area.x - margin && x < area.x + area.width + margin && y >= area.y - margin && y < area.y + area.height + margin;

/** The rows of a window with their colours: its panes, and lines where there is none. */
export function windowRows({ zoomed, active, panes }: Window, width: number, height: number): string[] {
  const paneAt = (x: number, y: number) => (zoomed ? active : panes.find((pane) => covers(pane, x, y)));
  const line = (x: number, y: number) => Number(x >= 0 && y >= 0 && x < width && y < height && !paneAt(x, y));
  const border = (x: number, y: number): Cell => ({
    text: LINES.charAt(line(x, y - 1) + 2 * line(x, y + 1) + 4 * line(x - 1, y) + 8 * line(x + 1, y)),
    style: covers(active, x, y, 1) ? '\x1b[32m' : '',
  });
  return Array.from({ length: height }, (_, y) => {
    let [row, current] = ['', ''];
    for (let x = 0; x < width; x++) {
      const pane = paneAt(x, y);
      const { text, style } = pane ? cellOf(pane, x - pane.area.x, y - pane.area.y) : border(x, y);
      row += style === current ? text : `\x1b[m${style}${text}`;
      current = style;
    }
    return row;
  });
}
