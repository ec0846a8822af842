/** The window's inner size and the terminals' font size, in CSS pixels, as are all sizes here. */
export interface Screen {
  readonly width: number;
  readonly height: number;
  readonly fontSize: number;
}

export const SPLITTER = 5;
/** The top bar. */
export const BARS = 48;
/** Neither the step nor the picture can be used in a narrower column. */
export const COLUMN_MIN = 300;
/** About 80 characters of prose. */
export const READING_WIDTH = 640;

/** Of 80 columns, with padding and scroll bar. A cell is half as wide as the font size. */
export const terminalWidth = ({ fontSize }: Pick<Screen, 'fontSize'>): number => 40 * fontSize + 26;

/** What presenter mode adds to the lecturer's font size, at most. */
const LARGER = [6, 4, 2];

/** The largest type for a projector that leaves 80 columns beside the picture. */
export function presentedFontSize(own: number, width: number): number {
  const fits = (fontSize: number) => terminalWidth({ fontSize }) + SPLITTER + COLUMN_MIN <= width;
  return LARGER.map((more) => own + more).find(fits) ?? own;
}

/** Of 24 rows, with padding, the tabs and one notice. */
export const terminalHeight = ({ fontSize }: Screen): number => 24 * 1.3 * fontSize + 80;
