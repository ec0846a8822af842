/** The fencing of a site that begins with a running cluster. */
import { writeCommunity } from '../../../network/rack';
import { quoteSingle } from '../../../shell/bash/quote';
import type { ManagementPort, Pdu } from '../../../world/rack';
import type { Site, SiteMachine } from '../../format/site/plan';

/** The packages with agents for the site's devices, without `fence-agents-`. */
export const agentPackages = ({ pdus, vcenter, virtualboxUser }: Site): string[] => [
  'virsh',
  'ipmilan',
  ...(pdus.length > 0 ? ['apc', 'apc-snmp'] : []),
  ...(vcenter ? ['vmware-rest', 'vmware-soap'] : []),
  ...(virtualboxUser ? ['vbox'] : []),
];

const login = ({ address, username, password }: Omit<ManagementPort, 'network'>) =>
  `ip=${address} username=${quoteSingle(username)} password=${quoteSingle(password)}`;

function guestDevice({ name, libvirtName }: SiteMachine, { vcenter, virtualboxUser, hypervisor }: Site): string {
  const map = `pcmk_host_map=${name}:${libvirtName}`;
  if (vcenter) return `fence_vmware_rest ${login(vcenter)} ${vcenter.isTrusted ? 'ssl' : 'ssl_insecure'}=1 ${map}`;

  const agent = virtualboxUser ? 'fence_vbox' : 'fence_virsh';
  return `${agent} ${login({ ...hypervisor, username: virtualboxUser ?? 'root' })} ${map}`;
}

/** fence_apc_snmp switches only one outlet, so each needs a device. */
function outletDevices({ name }: SiteMachine, pdu: Pdu): string[] {
  const outlets = pdu.outlets.flatMap(({ machine }, at) => (machine === name ? String(at + 1) : []));

  const agent = `fence_apc_snmp ip=${pdu.address} community=${quoteSingle(writeCommunity(pdu))}`;
  return outlets.map((plug) => `${agent} pcmk_host_map=${name}:${plug}`);
}

/** The agents with their options, by fencing level. A server's PDUs back up its BMC, and must all switch it off. */
function levelsOf(node: SiteMachine, site: Site): string[][] {
  const { name } = node;
  const bmcs = site.bmcs
    .filter(({ machine }) => machine === name)
    .map((bmc) => `fence_ipmilan ${login(bmc)} lanplus=1 pcmk_host_list=${name}`);

  const pdus = site.pdus.flatMap((pdu) => outletDevices(node, pdu));

  const levels = [bmcs, pdus].filter((devices) => devices.length > 0);
  return levels.length > 0 ? levels : [[guestDevice(node, site)]];
}

export function fencingCommands(node: SiteMachine, site: Site, isDelayed: boolean): string[] {
  const levels = levelsOf(node, site);
  const devices = levels.flat();
  const [first] = devices;
  const idOf = (device: string) => `fence-${node.name}${device === first ? '' : `_${devices.indexOf(device) + 1}`}`;

  const creations = devices.map((device) => {
    const delay = isDelayed && device === first ? ' pcmk_delay_base=5s' : '';
    return `pcs stonith create ${idOf(device)} ${device}${delay}`;
  });
  if (devices.length === 1) return creations;

  return [
    ...creations,
    ...levels.map((level, at) => `pcs stonith level add ${at + 1} ${node.name} ${level.map(idOf).join(' ')}`),
  ];
}
