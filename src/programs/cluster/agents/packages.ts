import { agentFiles } from '../../../agents/files/agents';
import { libraryFiles } from '../../../agents/files/library';
import { directory, type Package, program, programs, unitFile } from '../../../machine/packages/package';

const ha = { architecture: 'x86_64', repository: 'highavailability' } as const;

const VERSION = '4.12.0-1.el9';

/** One fence agent in a package of its own, as CentOS splits them. */
function agent(suffix: string, programNames: readonly string[], summary: string, more: Partial<Package> = {}): Package {
  return {
    name: `fence-agents-${suffix}`,
    version: VERSION,
    architecture: 'noarch',
    repository: suffix === 'virsh' ? 'appstream' : 'highavailability',
    download: 12 + (suffix.length % 7),
    installed: 18 + (suffix.length % 9),
    summary,
    license: 'GPLv2+ and LGPLv2+',
    source: `fence-agents-${VERSION}`,
    requires: ['fence-agents-common'],
    files: programNames.map((name) => program(`/usr/sbin/${name}`, name)),
    ...more,
  };
}

/** Resource agents and fence agents, and the tools that these call. */
export const packages: readonly Package[] = [
  {
    ...ha,
    name: 'resource-agents',
    version: '4.12.0-1.el9',
    download: 554,
    installed: 2100,
    summary: 'Open Source HA Reusable Cluster Resource Scripts',
    license: 'GPLv2+ and LGPLv2+',
    url: 'https://github.com/ClusterLabs/resource-agents',
    requires: ['lvm2', 'resource-agents-deps'],
    files: [
      directory('/usr/lib/ocf'),
      directory('/usr/lib/ocf/resource.d'),
      directory('/usr/lib/ocf/resource.d/heartbeat'),
      directory('/usr/lib/ocf/lib'),
      directory('/usr/lib/ocf/lib/heartbeat'),
      ...libraryFiles,
      ...agentFiles('heartbeat'),
      directory('/run/resource-agents'),
      unitFile('resource-agents-deps.target', '[Unit]\nDescription=resource-agents dependencies\n'),
      ...programs('/usr/sbin', 'ocf-tester'),
    ],
    provides: ['resource-agents-deps'],
  },
  {
    name: 'fence-agents-common',
    version: VERSION,
    architecture: 'noarch',
    repository: 'appstream',
    download: 71,
    installed: 280,
    summary: 'Common base for Fence Agents',
    license: 'GPLv2+ and LGPLv2+',
    source: `fence-agents-${VERSION}`,
    requires: ['python3'],
    files: [directory('/usr/share/fence')],
  },
  {
    name: 'fence-agents-all',
    version: VERSION,
    architecture: 'x86_64',
    repository: 'highavailability',
    download: 8,
    installed: 0,
    summary: 'Set of unified programs capable of host isolation ("fencing")',
    license: 'GPLv2+ and LGPLv2+',
    source: `fence-agents-${VERSION}`,
    requires: [
      'fence-agents-apc',
      'fence-agents-apc-snmp',
      'fence-agents-bladecenter',
      'fence-agents-cisco-ucs',
      'fence-agents-eaton-snmp',
      'fence-agents-emerson',
      'fence-agents-eps',
      'fence-agents-heuristics-ping',
      'fence-agents-ibmblade',
      'fence-agents-ifmib',
      'fence-agents-ilo2',
      'fence-agents-ipdu',
      'fence-agents-ipmilan',
      'fence-agents-kdump',
      'fence-agents-mpath',
      'fence-agents-redfish',
      'fence-agents-rhevm',
      'fence-agents-sbd',
      'fence-agents-scsi',
      'fence-agents-vmware-rest',
      'fence-agents-vmware-soap',
    ],
  },
  agent('apc', ['fence_apc'], 'Fence agent for APC devices'),
  agent('apc-snmp', ['fence_apc_snmp', 'fence_tripplite_snmp'], 'Fence agents for APC devices (SNMP)'),
  agent('bladecenter', ['fence_bladecenter'], 'Fence agent for IBM BladeCenter'),
  agent('cisco-ucs', ['fence_cisco_ucs'], 'Fence agent for Cisco UCS series'),
  agent('eaton-snmp', ['fence_eaton_snmp'], 'Fence agent for Eaton network power switches'),
  agent('emerson', ['fence_emerson'], 'Fence agent for Emerson devices (SNMP)'),
  agent('eps', ['fence_eps'], 'Fence agent for ePowerSwitch 8M+ power switches'),
  agent(
    'heuristics-ping',
    ['fence_heuristics_ping'],
    'Pseudo fence agent to affect other agents based on ping-heuristics',
  ),
  agent('ibmblade', ['fence_ibmblade'], 'Fence agent for IBM BladeCenter'),
  agent('ifmib', ['fence_ifmib'], 'Fence agent for devices with IF-MIB interfaces'),
  agent('ilo2', ['fence_ilo', 'fence_ilo2'], 'Fence agents for HP iLO2 devices'),
  agent('ipdu', ['fence_ipdu'], 'Fence agent for IBM iPDU network power switches'),
  agent(
    'ipmilan',
    ['fence_ipmilan', 'fence_idrac', 'fence_ilo3', 'fence_ilo4', 'fence_ilo5', 'fence_imm'],
    'Fence agents for devices with IPMI interface',
    { requires: ['fence-agents-common', 'ipmitool'] },
  ),
  agent('kdump', ['fence_kdump'], 'Fence agent for use with kdump crash recovery service', {
    architecture: 'x86_64',
    files: [
      program('/usr/sbin/fence_kdump', 'fence_kdump'),
      program('/usr/libexec/fence_kdump_send', 'fence_kdump_send'),
    ],
  }),
  agent('mpath', ['fence_mpath'], 'Fence agent for reservations over Device Mapper Multipath', {
    requires: ['fence-agents-common', 'device-mapper-multipath'],
  }),
  agent('redfish', ['fence_redfish'], 'Fence agent for Redfish'),
  agent('rhevm', ['fence_rhevm'], 'Fence agent for RHEV-M'),
  agent('sbd', ['fence_sbd'], 'Fence agent for SBD (storage-based death)', {
    requires: ['fence-agents-common', 'sbd'],
  }),
  agent('scsi', ['fence_scsi'], 'Fence agent for SCSI persistent reservations', {
    requires: ['fence-agents-common', 'sg3_utils'],
  }),
  agent('virsh', ['fence_virsh'], 'Fence agent for virtual machines based on libvirt'),
  agent('vmware-rest', ['fence_vmware_rest'], 'Fence agent for VMWare with REST API'),
  agent('vmware-soap', ['fence_vmware_soap'], 'Fence agent for VMWare with SOAP API v4.1+'),
];
