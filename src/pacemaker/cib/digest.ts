import { md5 } from '../../machine/md5';
import type { Element } from '../../world/xml';
import { formatXmlLine } from '../../xml/format';

/** The digest of the unfiltered XML, as stored in cib.xml.sig and printed by `cibadmin --md5-sum`. */
export function diskDigest(element: Element): string {
  return md5(` ${formatXmlLine(element)}\n`);
}

/** Attributes that are ignored when two CIBs are compared. */
const FILTERED = ['crm-debug-origin', 'update-origin', 'update-client', 'update-user', 'cib-last-written'];

function filtered(element: Element): Element {
  const attributes = { ...element.attributes };
  for (const name of FILTERED) delete attributes[name];
  return { ...element, attributes, children: element.children.map(filtered) };
}

/**
 * The digest that cluster members compare (`cibadmin --md5-sum-versioned`). It omits the last writer and write time.
 */
export function wireDigest(cib: Element): string {
  return md5(formatXmlLine(filtered(cib)));
}
