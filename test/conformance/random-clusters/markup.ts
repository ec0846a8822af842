import type { Element } from '../../../src/world/xml';
import { element } from '../../../src/xml/new';

/** Those that are undefined are left out. */
export type Values = Record<string, string | number | boolean | undefined>;

const defined = (values: Values): [string, string][] =>
  Object.entries(values).flatMap(([name, value]) => (value === undefined ? [] : [[name, String(value)]]));

export const tag = (name: string, attributes: Values = {}, children: Element[] = []): Element =>
  element(name, Object.fromEntries(defined(attributes)), children);

/** A set of name-value pairs, or none if it would be empty. */
export function pairs(kind: string, id: string, values: Values): Element[] {
  const children = defined(values).map(([name, value], index) => tag('nvpair', { id: `${id}-${index}`, name, value }));
  return children.length === 0 ? [] : [tag(kind, { id }, children)];
}
