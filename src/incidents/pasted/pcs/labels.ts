/** The notes in parentheses that end pcs's lines: `(score:INFINITY) (id:location-web)`. */

import { attributesOf, wordsOf } from '../words';

const LABEL = / ?\((?:([a-z][a-z-]*)[:=] ?([^()]*)|Options: ([^()]*)|(non-symmetrical)|expired|not yet in effect)\)/g;

/** Of two labels with one name, the later counts. */
export function withoutLabels(line: string): { text: string; labels: Record<string, string> } {
  const words = [...line.matchAll(LABEL)].flatMap(([, name, value, options = '', asymmetry]) => {
    if (name) return `${name}=${value}`;
    return asymmetry ? 'symmetrical=false' : wordsOf(options);
  });
  return { text: line.replace(LABEL, '').trim(), labels: attributesOf(words) };
}
