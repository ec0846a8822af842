import type { CorosyncSettings } from '../world/corosync';

/** The address that the transport udp sends to. Unless it is given, it follows from the cluster's name. */
export function multicastGroup({ entries, clusterName }: CorosyncSettings): string | null {
  const given = (name: string) => entries.findLast(({ key }) => key === `totem.interface.0.${name}`)?.value;
  if (given('broadcast') === 'yes') return '255.255.255.255';

  return given('mcastaddr') ?? (clusterName === '' ? null : groupOf(clusterName));
}

function groupOf(name: string): string {
  const sum = [...name].reduce((before, letter) => (2 * before + letter.charCodeAt(0)) & 0xffff, 0);
  return `239.192.${sum >> 8}.${sum % 255}`;
}
