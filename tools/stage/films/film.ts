import type { Page } from '@playwright/test';
import UPNG from 'upng-js';

export interface Frame {
  readonly png: Buffer;
  /** How long it is shown. */
  readonly ms: number;
}

export interface Film {
  /** What follows `#` in the page's address. */
  readonly open: string;
  readonly viewport: { readonly width: number; readonly height: number };
  readonly shoot: (page: Page) => Promise<Frame[]>;
}

const COLOURS = 256;

/** The frames as an animated PNG. */
export function encode(frames: readonly Frame[]): Uint8Array {
  const images = frames.map(({ png }) => UPNG.decode(new Uint8Array(png).buffer));
  const { width = 0, height = 0 } = images[0] ?? {};
  if (images.some((image) => image.width !== width || image.height !== height))
    throw new Error('the frames differ in size');

  const pixels = images.flatMap((image) => UPNG.toRGBA8(image));
  const delays = frames.map(({ ms }) => ms);
  return new Uint8Array(UPNG.encode(pixels, width, height, COLOURS, delays));
}
