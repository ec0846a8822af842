import type { Element } from '../world/xml';
import { readAround, readComment, readDeclaration, readDocumentType, readInstruction } from './prolog';
import { noEntities, readReference } from './reference';
import { beginning, type Complaint, Source } from './source';

/** Name of the pseudo element that holds an XML comment in its `text`. */
export const COMMENT = '#comment';

/** How many elements may be open when another begins. */
const DEEPEST = 256;

/** Malformed XML. The message is libxml2's first one, for the tools that print it. */
export class XmlError extends Error {
  /** Where the first thing is that is wrong, from 1. */
  readonly line: number;
  readonly column: number;
  /** All that is wrong, in the order in which libxml2 comes upon it. */
  readonly complaints: readonly Complaint[];

  constructor(
    readonly source: Source,
    /** What could be read, as libxml2's recovery mode gives it; null if there was nothing. */
    readonly partial: Element | null,
  ) {
    const [first] = source.complaints;
    super(first?.message);
    this.name = 'XmlError';
    this.complaints = source.complaints;
    this.line = source.lineAt(first?.at ?? 0);
    this.column = source.columnAt(first?.at ?? 0);
  }
}

export interface ParseOptions {
  /** Keep comments as elements named `#comment`. */
  comments?: boolean;
}

/** Reads a document and gives its root element. Throws `XmlError`. White space between elements isn't kept. */
export function parseXml(text: string, options: ParseOptions = {}): Element {
  const parser = new Parser(new Source(text), options.comments === true);
  parser.document();
  if (parser.source.complaints.length > 0 || parser.root === null) throw new XmlError(parser.source, parser.root);
  return parser.root;
}

/** Complaints leave the prefix of a name out. */
function localName(name: string): string {
  return name.slice(name.indexOf(':', 1) + 1) || name;
}

/** An element whose end tag is still to come. */
interface Open {
  readonly element: Element;
  /** Where its start tag begins. */
  readonly at: number;
}

/** The attribute of nearly every start tag: a plain name, double quotes, nothing to replace. */
const PLAIN_ATTRIBUTE = /[ \n\t]+([A-Za-z_][\w.-]*)="([^"<&\n\t\u0001-\u001f\ufffe\uffff]*)"(?=[ \n\t>]|\/>)/y;
/** What character data can't simply be taken with. */
const TROUBLE = /[&\u0001-\u0008\u000B\u000C\u000E-\u001F\uFFFE\uFFFF]|\]\]>/g;
const BLANK = /^[ \t\n]*$/;

class Parser {
  root: Element | null = null;
  /** Outermost first. */
  readonly #open: Open[] = [];
  readonly #entities = noEntities();

  constructor(
    readonly source: Source,
    readonly keepComments: boolean,
  ) {}

  document(): void {
    const { source } = this;
    if (source.isEmpty) {
      source.complain('Document is empty');
      return;
    }
    if (!readDeclaration(source)) return;
    readAround(source);
    readDocumentType(source, this.#entities);
    readAround(source);
    if (!source.sees('<')) {
      source.complain("Start tag expected, '<' not found");
      return;
    }
    this.#startTag();
    while (this.#open.length > 0) if (!this.#content()) return;
    readAround(source);
    if (!source.atEnd) source.complain('Extra content at the end of the document');
  }

  /** Reads the next piece of the innermost open element. False where the document ends, or is given up. */
  #content(): boolean {
    const { source } = this;
    const { element, at } = this.#open.at(-1) as Open;
    if (source.atEnd) {
      source.complain(`Premature end of data in tag ${localName(element.name)} line ${source.lineAt(at)}`);
      return false;
    }
    if (!source.sees('<')) this.#text(element);
    else if (source.sees('</')) this.#endTag();
    else if (source.sees('<!--')) {
      const text = readComment(source);
      if (text !== null && this.keepComments)
        element.children.push({ name: COMMENT, attributes: {}, children: [], text });
    } else if (source.sees('<![CDATA[')) this.#literal(element);
    else if (source.sees('<?')) readInstruction(source);
    else if (this.#open.length > DEEPEST) {
      source.complain(`Excessive depth in document: ${DEEPEST} use XML_PARSE_HUGE option`);
      return false;
    } else this.#startTag();
    return true;
  }

  /** Character data up to the next tag. */
  #text(element: Element): void {
    const { source } = this;
    const start = source.at;
    const next = source.text.indexOf('<', start);
    const run = source.text.slice(start, next < 0 ? source.text.length : next);
    let text = '';
    for (let from = 0; ; from = source.at - start) {
      TROUBLE.lastIndex = from;
      const at = TROUBLE.exec(run)?.index ?? run.length;
      if (run[at] === ']') {
        source.complain("Sequence ']]>' not allowed in content", start + at);
        source.at = start + at + 1;
        continue;
      }
      text += run.slice(from, at);
      source.at = start + at;
      if (at === run.length) break;
      if (run[at] === '&') text += this.#reference();
      else {
        source.complain(`PCDATA invalid Char value ${run.charCodeAt(at)}`);
        source.at++;
      }
    }
    if (!BLANK.test(text)) element.text = (element.text ?? '') + text;
  }

  /** Once something is wrong, libxml2 leaves out what names stand for in text, even `&lt;`, but not `&#60;`. */
  #reference(): string {
    const { source } = this;
    const leftOut = source.complaints.length > 0 && !source.sees('&#');
    const text = readReference(source, this.#entities);
    return leftOut ? '' : text;
  }

  /** A CDATA section: taken as it is, white space too. */
  #literal(element: Element): void {
    const { source } = this;
    source.at += 9;
    const end = source.find(']]>');
    const stop = end < 0 ? source.forbidden : end;
    const text = source.text.slice(source.at, stop);
    source.at = stop;
    if (stop === end) {
      source.at += 3;
      element.text = (element.text ?? '') + text;
    } else if (text.length < 2) source.complain('Unregistered error message');
    else source.complain(`CData section not finished\n${beginning(text.slice(0, -2))}`);
  }

  #startTag(): void {
    const { source } = this;
    const at = source.at++;
    const name = source.name();
    if (name === '') {
      source.complain('StartTag: invalid element name');
      return;
    }
    const element: Element = { name, attributes: {}, children: [] };
    const parent = this.#open.at(-1);
    if (parent) parent.element.children.push(element);
    else this.root = element;
    this.#attributes(element);
    if (source.take('/>')) return;
    if (source.take('>')) this.#open.push({ element, at });
    else source.complain(`Couldn't find end of Start Tag ${localName(element.name)} line ${source.lineAt(at)}`);
  }

  #attributes(element: Element): void {
    const { source } = this;
    const { attributes } = element;
    const repeated: string[] = [];
    for (;;) {
      PLAIN_ATTRIBUTE.lastIndex = source.at;
      const plain = PLAIN_ATTRIBUTE.exec(source.text);
      if (!plain || plain[1] === '__proto__' || Object.hasOwn(attributes, plain[1] as string)) break;
      // Safe key: checked above.
      attributes[plain[1] as string] = plain[2] as string;
      source.at += plain[0].length;
    }
    source.space();
    while (!source.sees('>') && !source.sees('/>') && source.at < source.forbidden) {
      const name = source.name();
      const value = name === '' ? null : this.#attributeValue(name);
      if (name === '') source.complain('error parsing attribute name');
      if (value !== null) {
        if (!Object.hasOwn(attributes, name))
          Object.defineProperty(attributes, name, { value, enumerable: true, configurable: true, writable: true });
        else if (/^xmlns(:|$)/.test(name)) source.complain(`Attribute ${name} redefined`);
        else repeated.push(name);
      }
      if (source.sees('>') || source.sees('/>')) break;
      if (!source.space()) {
        source.complain('attributes construct error');
        break;
      }
    }
    for (const name of repeated) source.complain(`Attribute ${name} redefined`);
  }

  #attributeValue(name: string): string | null {
    const { source } = this;
    source.space();
    if (!source.take('=')) {
      source.complain(`Specification mandates value for attribute ${localName(name)}`);
      return null;
    }
    source.space();
    const quote = source.text[source.at];
    if (quote !== '"' && quote !== "'") {
      source.complain(`AttValue: " or ' expected`);
      return null;
    }
    source.at++;
    const special = quote === '"' ? /["<&]/g : /['<&]/g;
    let value = '';
    for (;;) {
      special.lastIndex = source.at;
      const stop = Math.min(special.exec(source.text)?.index ?? source.text.length, source.forbidden);
      value += source.text.slice(source.at, stop).replace(/[\t\n]/g, ' ');
      source.at = stop;
      if (source.take(quote)) return value;
      if (source.sees('&')) value += readReference(source, this.#entities);
      else {
        if (source.sees('<')) source.complain("Unescaped '<' not allowed in attributes values");
        else source.complain(source.atEnd ? "AttValue: ' expected" : 'invalid character in attribute value');
        return value;
      }
    }
  }

  #endTag(): void {
    const { source } = this;
    const { element, at } = this.#open.pop() as Open;
    source.at += 2;
    const name = source.name();
    source.space();
    if (!source.take('>')) source.complain("expected '>'");
    if (name !== element.name)
      source.complain(
        `Opening and ending tag mismatch: ${localName(element.name)} line ${source.lineAt(at)} and ${name || 'unparsable'}`,
      );
  }
}

const hasComments = ({ children }: Element): boolean =>
  children.some((child) => child.name === COMMENT || hasComments(child));

/** The tree without comments. Parts that have none are shared with it. */
export function withoutComments(element: Element): Element {
  if (!hasComments(element)) return element;
  const copy: Element = {
    name: element.name,
    attributes: element.attributes,
    children: element.children.filter((child) => child.name !== COMMENT).map(withoutComments),
  };
  if (element.text !== undefined) copy.text = element.text;
  return copy;
}
