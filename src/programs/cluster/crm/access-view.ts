import { type Access, accessOf } from '../../../pacemaker/cib/acl';
import type { Element } from '../../../world/xml';
import { formatXml, type XmlStyle } from '../../../xml/format';
import { withAttributes } from '../../../xml/tree';

/** How `cibadmin --show-access` marks what a user may do with each part. */
export type AccessStyle = 'text' | 'color' | 'namespace';

const TITLES: Readonly<Record<Access, string>> = { writable: 'WRITABLE', readable: 'READABLE', denied: '~DENIED~' };
const COLORS: Readonly<Record<Access, string>> = {
  writable: '\u001b[32m',
  readable: '\u001b[34m',
  denied: '\u001b[31m',
};
const PLAIN = '\u001b[0m';
const NAMESPACE = 'http://clusterlabs.org/ns/pacemaker/access/';

/** The CIB with marks where the access changes; null for users whom ACLs don't concern. */
export function accessView(
  cib: Element,
  user: string,
  groups: readonly string[],
  style: AccessStyle,
  xmlStyle: XmlStyle,
): string | null {
  const access = accessOf(cib, user, groups);
  if (!access) return null;
  const title = `<!-- ACLs as evaluated for user ${user} -->\n`;
  if (style === 'namespace') return title + formatXml(declared(prefixed(cib, access, null)), xmlStyle);
  return title + lines(cib, access, style, xmlStyle, null, '').join('');
}

function prefixed(element: Element, access: ReadonlyMap<Element, Access>, above: Access | null): Element {
  const own = access.get(element) ?? 'denied';
  const name = own === above ? element.name : `pcmk-access-${own}:${element.name}`;
  return { ...element, name, children: element.children.map((child) => prefixed(child, access, own)) };
}

function declared(root: Element): Element {
  const names = ['writable', 'readable', 'denied'].map((each) => [`xmlns:pcmk-access-${each}`, NAMESPACE + each]);
  return withAttributes(root, Object.fromEntries(names));
}

function lines(
  element: Element,
  access: ReadonlyMap<Element, Access>,
  style: 'text' | 'color',
  xmlStyle: XmlStyle,
  above: Access | null,
  indent: string,
): string[] {
  const own = access.get(element) ?? 'denied';
  const [start, end] = style === 'color' ? [COLORS[own], PLAIN] : ['', ''];
  const tag = formatXml({ ...element, children: [] }, xmlStyle).trimEnd();
  const gap = above === null ? '' : `${indent}\n`;
  const mark = style === 'text' && own !== above ? [`${gap}${indent}vvv---[ ${TITLES[own]} ]---vvv\n`] : [];
  if (element.children.length === 0) return [...mark, `${indent}${start}${tag}${end}\n`];
  return [
    ...mark,
    `${indent}${start}${tag.replace(/\/>$/, '>')}\n`,
    ...element.children.flatMap((child) => lines(child, access, style, xmlStyle, own, `${indent}  `)),
    `${indent}${start}</${element.name}>${end}\n`,
  ];
}
