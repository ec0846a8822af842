import { bytesOf } from '../../../machine/bytes';
import type { Content, Page } from '../../../programs/network/browser/page';

/**
 * Pages are written by students, and come with shared worlds. Each of three things would keep them from running a script:
 * only the elements and attributes below are copied, the frame is sandboxed, and it has this policy, which also keeps
 * their styles from loading anything.
 */
export const EMPTY_FRAME = `<!DOCTYPE html><html><head><meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; img-src data:; form-action 'none'; base-uri 'none'"></head><body></body></html>`;

const setOf = (words: string) => new Set(words.split(/\s+/));

const ELEMENTS =
  setOf(`a abbr address article aside b big blockquote body br button caption center cite code col colgroup
  dd del details div dl dt em fieldset figcaption figure font footer form h1 h2 h3 h4 h5 h6 header hr i img input ins kbd
  label legend li main mark nav ol optgroup option p pre q s samp section select small span strong style sub summary sup
  table tbody td textarea tfoot th thead time tr tt u ul var`);

/** Of these not even the text is shown. */
const UNSEEN = setOf('script title template iframe noembed noframes svg math');

const ATTRIBUTES =
  setOf(`align alt aria-current aria-label bgcolor border cellpadding cellspacing checked class color cols
  colspan dir disabled face for height hidden id lang max maxlength method min multiple name open placeholder readonly
  required role rows rowspan scope selected size start style title type valign value width`);

const dataUrl = ({ type, body }: Content) =>
  `data:${type};base64,${btoa(Array.from(bytesOf(body), (byte) => String.fromCharCode(byte)).join(''))}`;

export const isShowable = ({ type }: Content): boolean => /^(text|image)\/|json|javascript|xml/.test(type);

const make = <Name extends keyof HTMLElementTagNameMap>(
  frame: Document,
  name: Name,
  properties: Partial<HTMLElementTagNameMap[Name]>,
) => Object.assign(frame.createElement(name), properties);

/** Puts a page into an empty frame. Where links and forms lead is in their `data-to`: no real browser may know of it. */
export function render(frame: Document, page: Page): void {
  if (page.type.startsWith('image/')) frame.body.append(make(frame, 'img', { src: dataUrl(page), alt: page.url }));
  else if (page.type !== 'text/html') frame.body.append(make(frame, 'pre', { textContent: page.body }));
  else {
    const source = new DOMParser().parseFromString(page.body, 'text/html');
    frame.title = source.title;
    frame.documentElement.lang = source.documentElement.lang;
    frame.body.replaceWith(...copies(frame, source.documentElement, new Map(page.parts)));
  }
}

/** A form's fields hide its own properties of the same name. */
export const own = <Key extends keyof Element>(element: Element, key: Key): Element[Key] =>
  Reflect.get(Element.prototype, key, element);

function copies(frame: Document, node: Node, parts: ReadonlyMap<string, Content>): Node[] {
  if (node instanceof Text) return [frame.createTextNode(node.data)];
  if (!(node instanceof Element)) return [];
  const name = own(node, 'localName');
  if (UNSEEN.has(name)) return [];
  const attributes = new Map(Array.from(own(node, 'attributes'), (each) => [each.name, each.value]));
  const address = attributes.get('href') ?? attributes.get('src') ?? attributes.get('action');
  const part = parts.get(address ?? '');
  if (name === 'link') return part?.type === 'text/css' ? [make(frame, 'style', { textContent: part.body })] : [];
  const children = Array.from(own(node, 'childNodes')).flatMap((child) => copies(frame, child, parts));
  if (!ELEMENTS.has(name)) return children;
  const element = frame.createElement(name);
  for (const [key, value] of attributes) if (ATTRIBUTES.has(key)) element.setAttribute(key, value);
  // They would hide the document's properties, or have the real browser offer what it has kept for this site.
  if (name === 'form' || name === 'img') element.removeAttribute('name');
  if (name === 'input') element.setAttribute('autocomplete', 'off');
  if (address !== undefined) lead(element, address, part);
  element.append(...children);
  return [element];
}

function lead(element: HTMLElement, address: string, part: Content | undefined): void {
  element.dataset.to = address;
  if (element.localName === 'a') element.setAttribute('href', 'about:blank');
  const picture = part ? dataUrl(part) : address;
  if (element.localName === 'img' && picture.startsWith('data:image/')) element.setAttribute('src', picture);
}
