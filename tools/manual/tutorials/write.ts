/** Puts what a tutorial's run showed into the manual. */

import { readFileSync, writeFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import UPNG from 'upng-js';
import type { Language } from '../../../e2e/student';

/** The name of a page or a picture in a language. */
export const localised = (name: string, language: Language): string =>
  language === 'en' ? name : `${name}.${language}`;

/** A palette keeps the pictures small, which matters because the offline copy includes them. */
const COLOURS = 64;

export async function writePicture(name: string, subject: Page | Locator): Promise<void> {
  const image = UPNG.decode(new Uint8Array(await subject.screenshot({ animations: 'disabled' })).buffer);
  const png = new Uint8Array(UPNG.encode(UPNG.toRGBA8(image), image.width, image.height, COLOURS));
  writeFileSync(`docs/pictures/${name}.png`, png);
  console.log(`${name}.png: ${png.length} bytes`);
}

/** Replaces the text of the page's block that is marked `text output=NAME`. */
export function writeOutput(path: string, name: string, output: string): void {
  const text = readFileSync(path, 'utf8');
  const block = new RegExp(`(?<=^\`\`\`text output=${name}\\r?\\n).*?(?=^\`\`\`)`, 'ms');
  if (!block.test(text)) throw new Error(`${path} has no block for the output "${name}"`);

  const lines = `${output.replace(/[ \r]+$/gm, '').trim()}\n`;
  writeFileSync(
    path,
    text.replace(block, () => lines),
  );
}
