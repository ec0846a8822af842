import type { Element } from '../world/xml';
import { COMMENT } from './parse';

type Escapes = Readonly<Record<string, string>>;

/** How a program spells XML. The layout, two spaces a level, is the same everywhere. */
export interface XmlStyle {
  /** What attribute values stand in; `fitting` takes apostrophes for a value that holds double quotes alone. */
  readonly quote: '"' | "'" | 'fitting';
  /** What is written for a character in an attribute value, and in text. */
  readonly attribute: Escapes;
  readonly text: Escapes;
  /** Elements whose text stands as it is, in a CDATA section. */
  readonly literal?: readonly string[];
}

const MARKUP: Escapes = { '&': '&amp;', '<': '&lt;', '>': '&gt;' };
const QUOTES: Escapes = { '"': '&quot;', "'": '&apos;' };

/** Pacemaker's own dump: in attributes tabs become four spaces, and line ends `\n` in letters. */
export const PACEMAKER: XmlStyle = {
  quote: '"',
  attribute: { ...MARKUP, ...QUOTES, '\t': '    ', '\n': '\\n', '\r': '\\r' },
  text: { ...MARKUP, '\r': '&#13;' },
};

/** Pacemaker 3 leaves apostrophes alone, and writes white space so that it can be read back. */
export const PACEMAKER_3: XmlStyle = {
  ...PACEMAKER,
  attribute: { ...MARKUP, '"': '&quot;', '\t': '&#x09;', '\n': '&#x0A;', '\r': '&#x0D;' },
};

/** libxml2 itself, for `--output-as=xml` of pacemaker's tools. */
export const LIBXML2: XmlStyle = {
  quote: '"',
  attribute: { ...MARKUP, '"': '&quot;', '\t': '&#9;', '\n': '&#10;', '\r': '&#13;' },
  text: { ...MARKUP, '\r': '&#13;' },
};

export const LIBVIRT: XmlStyle = { quote: "'", attribute: { ...MARKUP, ...QUOTES }, text: { ...MARKUP, ...QUOTES } };

/** Python's standard library, for firewalld. */
export const PYTHON: XmlStyle = {
  quote: 'fitting',
  attribute: { ...MARKUP, '\t': '&#9;', '\n': '&#10;', '\r': '&#13;' },
  text: MARKUP,
};

const ESCAPED = /[&<>"'\t\n\r]/;

function escapeWith(value: string, escapes: Escapes): string {
  if (!ESCAPED.test(value)) return value;
  // Safe key: one character.
  return value.replace(/[&<>"'\t\n\r]/g, (character) => escapes[character] ?? character);
}

/** An attribute value without its quotes, as pacemaker writes it. */
export function escapeAttribute(value: string): string {
  return escapeWith(value, PACEMAKER.attribute);
}

export function escapeText(text: string): string {
  return escapeWith(text, PACEMAKER.text);
}

function attribute(value: string, style: XmlStyle): string {
  const escaped = escapeWith(value, style.attribute);
  if (style.quote !== 'fitting') return style.quote + escaped + style.quote;
  if (!value.includes('"')) return `"${escaped}"`;
  return value.includes("'") ? `"${escaped.replaceAll('"', '&quot;')}"` : `'${escaped}'`;
}

/** The start tag without its end, attributes in their order: `<nvpair id="x"`. */
function opening(element: Element, style: XmlStyle): string {
  let tag = `<${element.name}`;
  for (const [name, value] of Object.entries(element.attributes)) tag += ` ${name}=${attribute(value, style)}`;
  return tag;
}

function formatInto(lines: string[], element: Element, indent: string, style: XmlStyle): void {
  const { name, children, text } = element;
  if (name === COMMENT) {
    lines.push(`${indent}<!--${text ?? ''}-->`);
    return;
  }
  const tag = indent + opening(element, style);
  if (text !== undefined && style.literal?.includes(name)) {
    lines.push(`${tag}><![CDATA[${text.replaceAll(']]>', ']]]]><![CDATA[>')}]]></${name}>`);
    return;
  }
  if (children.length === 0) {
    lines.push(text === undefined ? `${tag}/>` : `${tag}>${escapeWith(text, style.text)}</${name}>`);
    return;
  }
  lines.push(`${tag}>`);
  if (text !== undefined) lines.push(`${indent}  ${escapeWith(text, style.text)}`);
  for (const child of children) formatInto(lines, child, `${indent}  `, style);
  lines.push(`${indent}</${name}>`);
}

/** The element, indented by two spaces a level, as `cibadmin -Q` prints it; ends with a newline. */
export function formatXml(element: Element, style: XmlStyle = PACEMAKER): string {
  const lines: string[] = [];
  formatInto(lines, element, '', style);
  return `${lines.join('\n')}\n`;
}

/** The element on one line, without white space between elements. */
export function formatXmlLine(element: Element): string {
  const { name, children, text } = element;
  if (name === COMMENT) return `<!--${text ?? ''}-->`;
  const tag = opening(element, PACEMAKER);
  if (children.length === 0 && text === undefined) return `${tag}/>`;
  return `${tag}>${text === undefined ? '' : escapeText(text)}${children.map(formatXmlLine).join('')}</${name}>`;
}
