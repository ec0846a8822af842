/** The words and `name=value` pairs of configuration text. */

import type { Element } from '../../world/xml';
import { element } from '../../xml/new';

/** A line, or a statement, is in no known form. */
export class Unreadable extends Error {}

export function required<Value>(value: Value | null | undefined | false): Value {
  if (value === undefined || value === null || value === false) throw new Unreadable();
  return value;
}

/** Splits at spaces outside quotes, which stay. An apostrophe quotes only a whole word or value. */
export function wordsOf(text: string): string[] {
  const words = text.match(/(?:"(?:\\"|[^"])*"|(?<=^|[\s=])'[^']*'|[^\s"])+|"/g) ?? [];
  return required(!words.some((word) => word === '"') && [...words]);
}

export const unquoted = (word: string): string =>
  /^(["']).*\1$/.test(word) ? word.slice(1, -1).replaceAll('\\"', '"') : word;

export const isPair = (word = ''): boolean => /^(?:"[^"]+"|[^="]+)=/.test(word);

export function pairOf(word: string): [name: string, value: string] {
  const [, name = '', value = ''] = required(/^("[^"]+"|[^="]+)=(.*)$/.exec(word));
  return [unquoted(name), unquoted(value)];
}

export function attributesOf(words: readonly string[]): Record<string, string> {
  const pairs = words.map(pairOf);
  return Object.fromEntries(required(pairs.every(([name]) => /^[A-Za-z][\w-]*$/.test(name)) && pairs));
}

export function nvpairOf(word: string): Element {
  const [name, value] = pairOf(word);
  return element('nvpair', { name, value });
}

/** An element without the attributes that the text doesn't give. */
export function elementWith(
  name: string,
  given: Record<string, string | undefined>,
  children: Element[] = [],
): Element {
  const pairs = Object.entries(given).flatMap(([key, value]) => (value === undefined ? [] : [[key, value]]));
  return element(name, Object.fromEntries(pairs), children);
}
