import type { Source } from './source';

/** Entities that every document has. */
const PREDEFINED: Readonly<Record<string, string>> = { lt: '<', gt: '>', amp: '&', quot: '"', apos: "'" };

/** What a document type declares. */
export interface Entities {
  readonly values: Map<string, string>;
  /** More may be declared in a file that isn't read: an unknown name is no mistake then. */
  elsewhere: boolean;
  /** How much text entities may still become, so that a few nested ones don't fill the memory. */
  allowance: number;
}

export function noEntities(): Entities {
  return { values: new Map(), elsewhere: false, allowance: 100_000 };
}

const DIGITS = /[0-9]*/y;
const HEX_DIGITS = /[0-9A-Fa-f]*/y;

function isCharacter(code: number): boolean {
  if (code < 0x20) return code === 9 || code === 10 || code === 13;
  return code < 0xd800 || (code > 0xdfff && code < 0xfffe) || (code > 0xffff && code < 0x110000);
}

/** Reads `&#65;` or `&#x41;`. */
function characterReference(source: Source): string {
  const hex = source.take('&#x');
  if (!hex) source.at += 2;
  const digits = source.match(hex ? HEX_DIGITS : DIGITS);
  let code = digits === '' ? 0 : Number.parseInt(digits, hex ? 16 : 10);
  if (!source.take(';')) {
    source.complain(`CharRef: invalid ${hex ? 'hexadecimal' : 'decimal'} value`);
    code = 0;
  }
  if (isCharacter(code)) return String.fromCodePoint(code);
  source.complain(
    code >= 0x110000
      ? 'xmlParseCharRef: character reference out of bounds'
      : `xmlParseCharRef: invalid xmlChar value ${code}`,
  );
  return '';
}

/** The text that a declared entity stands for, references in it replaced. */
function expand(source: Source, entities: Entities, name: string, within: readonly string[]): string {
  const value = entities.values.get(name) ?? '';
  entities.allowance -= value.length + 1;
  if (within.includes(name) || entities.allowance < 0) {
    source.complain('Detected an entity reference loop');
    return '';
  }
  return value.replace(/&([^;&#]+);/g, (reference, inner: string) => {
    if (Object.hasOwn(PREDEFINED, inner)) return PREDEFINED[inner] as string;
    return entities.values.has(inner) ? expand(source, entities, inner, [...within, name]) : reference;
  });
}

/** Reads a reference, at whose `&` the source stands, and gives what it stands for: nothing if it is wrong. */
export function readReference(source: Source, entities: Entities): string {
  if (source.sees('&#')) return characterReference(source);
  source.at++;
  const name = source.name();
  if (name === '') {
    source.complain('xmlParseEntityRef: no name');
    return '';
  }
  if (!source.take(';')) {
    source.complain("EntityRef: expecting ';'");
    return '';
  }
  if (Object.hasOwn(PREDEFINED, name)) return PREDEFINED[name] as string;
  if (entities.values.has(name)) return expand(source, entities, name, []);
  if (!entities.elsewhere) source.complain(`Entity '${name}' not defined`);
  return '';
}
