import { readFileSync } from 'node:fs';
import type { Plugin } from 'vite';
import { filesBelow } from './graph.ts';

/** Where the text of the interface, the labs and the course is. */
const TEXT_FOLDERS = ['src/pages', 'src/lab', 'labs', 'content/course', 'content/templates'];

/**
 * Pretendard comes in 92 subsets of 3 MB. Keeps those with a character of Quorate's own text, which include the common Hangul
 * syllables. Other characters are drawn in the system's font.
 */
export function fontSubsets(): Plugin {
  return {
    name: 'quorate-font-subsets',
    apply: 'build',
    enforce: 'pre',
    transform: {
      filter: { id: /pretendardvariable-dynamic-subset\.css$/ },
      handler(css) {
        const texts = filesBelow(TEXT_FOLDERS)
          .filter((path) => !/\.(woff2|test\.ts)$/.test(path))
          .map((path) => readFileSync(path, 'utf8').replace(/[\0-\x7f]+/g, ''));
        return { code: keepFaces(css, `a${texts.join('')}`), map: null };
      },
    },
  };
}

/** Removes each @font-face rule whose unicode-range has no character of `text`. */
export function keepFaces(css: string, text: string): string {
  const codes = [...new Set(text)].map((character) => character.codePointAt(0) as number);
  return css.replace(/@font-face\s*\{[^}]*\}/g, (face) => {
    const isUsed = [...face.matchAll(/U\+([0-9a-f]+)(?:-([0-9a-f]+))?/gi)].some(([, first = '', last = first]) => {
      const [from, to] = [Number.parseInt(first, 16), Number.parseInt(last, 16)];
      return codes.some((code) => code >= from && code <= to);
    });
    return isUsed ? face : '';
  });
}
