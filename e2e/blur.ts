/** Compares figures as someone who can't read them would. */
import type { Locator } from '@playwright/test';
import UPNG from 'upng-js';

/** The knob of a cut lies in the picture, and the ghost belongs to another setting. */
const WITHOUT_TEXT = `
  * { -webkit-text-fill-color: transparent !important; text-shadow: none !important; outline: none !important; }
  svg text, .cut-track, [data-ghost] { opacity: 0 !important; }`;
/** Of 255 in any channel. A smaller change is a tint, or an edge that is smoothed differently. */
const CHANNEL_STEP = 40;
/** About the area of the smallest thing that is drawn, a vote or an order. */
const PIXELS_MIN = 100;

export interface Drawing {
  readonly width: number;
  readonly height: number;
  readonly rgba: Uint8Array;
}

/** A figure's picture and lanes without any text. Its knob, command and time strip stand below them. */
export async function drawingOf(figure: Locator): Promise<Drawing> {
  const png = await figure.locator('> div').first().screenshot({ style: WITHOUT_TEXT, animations: 'disabled' });
  const image = UPNG.decode(new Uint8Array(png).buffer);
  const [rgba = new ArrayBuffer(0)] = UPNG.toRGBA8(image);

  return { width: image.width, height: image.height, rgba: new Uint8Array(rgba) };
}

export function lookDifferent(one: Drawing, other: Drawing): boolean {
  const channel = ({ rgba, width }: Drawing, x: number, y: number, at: number) => rgba[4 * (y * width + x) + at] ?? 0;
  const isChanged = (x: number, y: number) =>
    [0, 1, 2].some((at) => Math.abs(channel(one, x, y, at) - channel(other, x, y, at)) >= CHANNEL_STEP);

  let changed = 0;
  for (let y = 0; y < Math.min(one.height, other.height); y++)
    for (let x = 0; x < Math.min(one.width, other.width); x++) if (isChanged(x, y)) changed++;

  return changed >= PIXELS_MIN;
}
