import { bytesOf } from '../../../machine/bytes';
import type { Content, Page } from '../../../programs/network/browser/page';

/**
 * Pages are untrusted: students write them, and they arrive in shared worlds. Three independent measures block scripts:
 * only allow-listed elements and attributes are copied, the frame is sandboxed, and it has this policy. The policy also
 * stops styles from loading anything.
 */
export const EMPTY_FRAME = `<!DOCTYPE html><html><head><meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; img-src data:; form-action 'none'; base-uri 'none'"></head><body></body></html>`;

const setOf = (names: string) => new Set(names.split(/\s+/));

const ALLOWED_ELEMENTS =
  setOf(`a abbr address article aside b big blockquote body br button caption center cite code col colgroup
  dd del details div dl dt em fieldset figcaption figure font footer form h1 h2 h3 h4 h5 h6 header hr i img input ins kbd
  label legend li main mark nav ol optgroup option p pre q s samp section select small span strong style sub summary sup
  table tbody td textarea tfoot th thead time tr tt u ul var`);

/** Elements that are dropped together with their content. */
const DROPPED_ELEMENTS = setOf('script title template iframe noembed noframes svg math');

const ALLOWED_ATTRIBUTES =
  setOf(`align alt aria-current aria-label bgcolor border cellpadding cellspacing checked class color cols
  colspan dir disabled face for height hidden id lang max maxlength method min multiple name open placeholder readonly
  required role rows rowspan scope selected size start style title type valign value width`);

const dataUrl = ({ type, body }: Content) => `data:${type};base64,${bytesOf(body).toBase64()}`;

export const isShowable = ({ type }: Content): boolean => /^(text|image)\/|json|javascript|xml/.test(type);

const createElement = <Name extends keyof HTMLElementTagNameMap>(
  frame: Document,
  name: Name,
  properties: Partial<HTMLElementTagNameMap[Name]>,
) => Object.assign(frame.createElement(name), properties);

/**
 * Renders a page into an empty frame. Link and form targets go into `data-to`, so that the real browser never requests
 * them.
 */
export function render(frame: Document, page: Page): void {
  if (page.type.startsWith('image/'))
    frame.body.append(createElement(frame, 'img', { src: dataUrl(page), alt: page.url }));
  else if (page.type !== 'text/html') frame.body.append(createElement(frame, 'pre', { textContent: page.body }));
  else {
    const source = new DOMParser().parseFromString(page.body, 'text/html');
    frame.title = source.title;
    frame.documentElement.lang = source.documentElement.lang;
    frame.body.replaceWith(...sanitizedCopy(frame, source.documentElement, new Map(page.parts)));
  }
}

/** Reads a property through the prototype, because form fields shadow their form's properties (DOM clobbering). */
export const nativeProperty = <Key extends keyof Element>(element: Element, key: Key): Element[Key] =>
  Reflect.get(Element.prototype, key, element);

function sanitizedCopy(frame: Document, node: Node, parts: ReadonlyMap<string, Content>): Node[] {
  if (node instanceof Text) return [frame.createTextNode(node.data)];
  if (!(node instanceof Element)) return [];
  const name = nativeProperty(node, 'localName');
  if (DROPPED_ELEMENTS.has(name)) return [];
  const attributes = new Map(Array.from(nativeProperty(node, 'attributes'), (each) => [each.name, each.value]));
  const address = attributes.get('href') ?? attributes.get('src') ?? attributes.get('action');
  const part = parts.get(address ?? '');
  if (name === 'link')
    return part?.type === 'text/css' ? [createElement(frame, 'style', { textContent: part.body })] : [];
  const children = Array.from(nativeProperty(node, 'childNodes')).flatMap((child) =>
    sanitizedCopy(frame, child, parts),
  );
  if (!ALLOWED_ELEMENTS.has(name)) return children;
  const element = frame.createElement(name);
  for (const [key, value] of attributes) if (ALLOWED_ATTRIBUTES.has(key)) element.setAttribute(key, value);
  // Names would shadow properties of the document, and autocomplete would offer the user's real saved data.
  if (name === 'form' || name === 'img') element.removeAttribute('name');
  if (name === 'input') element.setAttribute('autocomplete', 'off');
  if (address !== undefined) setTarget(element, address, part);
  element.append(...children);
  return [element];
}

function setTarget(element: HTMLElement, address: string, part: Content | undefined): void {
  element.dataset.to = address;
  if (element.localName === 'a') element.setAttribute('href', 'about:blank');
  const source = part ? dataUrl(part) : address;
  if (element.localName === 'img' && source.startsWith('data:image/')) element.setAttribute('src', source);
}
