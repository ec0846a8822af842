import type { Element } from '../../../../world/xml';
import { formatXml, LIBVIRT } from '../../../../xml/format';
import { element } from '../../../../xml/new';
import { childrenNamed, part, textOf } from './definition';
import { invalid, LibvirtError } from './errors';
import { ipv4Of } from './network';

export const SECTIONS =
  'bridge domain ip ip-dhcp-host ip-dhcp-range forward forward-interface forward-pf portgroup dns-host dns-txt dns-srv'.split(
    ' ',
  );

/** What an entry is known by: its attributes and the names in it. */
function fieldsOf({ attributes, children }: Element): string[] {
  return [...Object.entries(attributes).map((entry) => entry.join('=')), ...children.map(({ text }) => `${text}`)].map(
    (field) => field.toLowerCase(),
  );
}

/** Adds, modifies or deletes one of dnsmasq's entries in a definition. Throws LibvirtError. */
export function updateNetwork(root: Element, command: string, section: string, entry: Element): void {
  const name = textOf(root, 'name');
  const kind = /^(?:ip-dhcp-(?:host|range)|dns-host)$/.test(section) ? section.split('-').at(-1) : undefined;
  if (!kind) throw new LibvirtError(`Operation not supported: can't update '${section}' section of network '${name}'`);
  if (entry.name !== kind)
    throw new LibvirtError(
      `XML error: unexpected element <${entry.name}>, expecting <${kind}>, while updating network '${name}'`,
    );
  const isDns = section === 'dns-host';
  const outer = isDns ? root : ipv4Of(root);
  if (!outer)
    throw invalid(`couldn't update dhcp host entry - no <ip family='ipv4'> element found in network '${name}'`);
  const parent = part(outer, isDns ? 'dns' : 'dhcp');
  const fields = fieldsOf(entry);
  const matches = command === 'delete' || kind === 'range' ? 'every' : 'some';
  const found = childrenNamed(parent, kind).find(
    (other) => fields.length > 0 && fields[matches]((field) => fieldsOf(other).includes(field)),
  );
  const named = { mac: 'unknown', name: 'unknown', ip: 'unknown', ...entry.attributes };
  if (command === 'delete') {
    if (!found)
      throw invalid(
        `couldn't locate a matching ${isDns ? `DNS HOST record in network ${name}` : `dhcp ${kind} entry in network '${name}'`}`,
      );
    parent.children.splice(parent.children.indexOf(found), 1);
  } else if (command === 'modify') {
    if (section !== 'ip-dhcp-host')
      throw new LibvirtError(
        `Operation not supported: ${isDns ? 'DNS HOST records' : 'dhcp ranges'} cannot be modified, only added or deleted`,
      );
    if (!found)
      throw invalid(
        `couldn't locate an existing dhcp host entry with "mac='${named.mac}'" "name='${named.name}'" "ip='${named.ip}'" in network '${name}'`,
      );
    Object.assign(found, entry);
  } else if (!found) parent.children[command === 'add-first' ? 'unshift' : 'push'](entry);
  else if (isDns)
    throw invalid(`there is already at least one DNS HOST record with a matching field in network ${name}`);
  else {
    const shown = formatXml(kind === 'host' ? element(kind, named) : entry, LIBVIRT).trim();
    throw invalid(`there is an existing dhcp ${kind} entry in network '${name}' that matches "${shown}"`);
  }
}
