import { setEntry } from '../kernel/records';
import type { FirewallPolicy, FirewallZone } from '../world/network';
import { formatPackagedService, formatPolicy, formatZone, type PolicyFile, type ZoneFile } from './firewall-files';
import { PACKAGED_SERVICES } from './firewall-services';

/** Returns an empty firewalld zone with all optional fields present. */
export function emptyZone(): Required<FirewallZone> {
  return {
    target: 'default',
    interfaces: [],
    sources: [],
    services: [],
    ports: [],
    richRules: [],
    masquerade: false,
    forward: false,
    protocols: [],
    sourcePorts: [],
    forwardPorts: [],
    icmpBlocks: [],
    icmpBlockInversion: false,
  };
}

/** A policy without rules. */
export function emptyPolicy(): FirewallPolicy {
  return {
    target: 'CONTINUE',
    priority: -1,
    ingressZones: [],
    egressZones: [],
    services: [],
    ports: [],
    protocols: [],
    sourcePorts: [],
    icmpBlocks: [],
    masquerade: false,
    forwardPorts: [],
    richRules: [],
  };
}

/** The policy that firewalld is packaged with. */
export function packagedPolicies(): Record<string, PolicyFile> {
  const allowed = ['neighbour-advertisement', 'neighbour-solicitation', 'router-advertisement', 'redirect'];
  const policy: FirewallPolicy = {
    ...emptyPolicy(),
    priority: -15000,
    ingressZones: ['ANY'],
    egressZones: ['HOST'],
    richRules: allowed.map((type) => `rule family="ipv6" icmp-type name="${type}" accept`),
  };
  const description = 'What IPv6 needs of every host.';
  return { 'allow-host-ipv6': { policy, short: 'Allow host IPv6', description } };
}

interface PackagedZone {
  short: string;
  description: string;
  target?: FirewallZone['target'];
  services?: readonly string[];
  masquerade?: boolean;
}

/**
 * firewalld's packaged zones, and NetworkManager's `nm-shared`. Names, titles, targets and services are those of the
 * real zone files. The descriptions are not: they say what each zone's settings do.
 */
const ZONES: Readonly<Record<string, PackagedZone>> = {
  block: { short: 'Block', description: 'Nothing is open, and a client gets an error at once.', target: 'REJECT' },
  dmz: {
    short: 'DMZ',
    description: 'Starts with only SSH open.',
    services: ['ssh'],
  },
  drop: { short: 'Drop', description: 'Nothing is open, and a client waits until it times out.', target: 'DROP' },
  external: { short: 'External', description: 'For the outer side of a router.', services: ['ssh'], masquerade: true },
  home: {
    short: 'Home',
    description: 'Starts with SSH and the discovery of neighbours open.',
    services: ['ssh', 'mdns', 'samba-client', 'dhcpv6-client'],
  },
  internal: {
    short: 'Internal',
    description: 'For the inner side of a router.',
    services: ['ssh', 'mdns', 'samba-client', 'dhcpv6-client'],
  },
  'nm-shared': {
    short: 'NetworkManager Shared',
    description: 'For connections that NetworkManager shares.',
    target: 'ACCEPT',
    services: ['dhcp', 'dns', 'ssh'],
  },
  public: {
    short: 'Public',
    description: 'The default zone. A service stays unreachable until you add it or its port.',
    services: ['ssh', 'dhcpv6-client'],
  },
  trusted: { short: 'Trusted', description: 'All ports are open, as if there were no firewall.', target: 'ACCEPT' },
  work: {
    short: 'Work',
    description: 'Starts with the same services open as public.',
    services: ['ssh', 'dhcpv6-client'],
  },
};

/** Returns the packaged zones, with a distribution's `extraServices` added to public, home, internal and work. */
export function packagedZones(extraServices: readonly string[]): Record<string, ZoneFile> {
  const zones: Record<string, ZoneFile> = {};
  for (const [name, packaged] of Object.entries(ZONES)) {
    const zone = emptyZone();
    zone.target = packaged.target ?? 'default';
    zone.services = [...(packaged.services ?? [])];
    if (['public', 'home', 'internal', 'work'].includes(name)) zone.services.push(...extraServices);
    zone.masquerade = packaged.masquerade ?? false;
    zone.forward = true;
    setEntry(zones, name, { zone, short: packaged.short, description: packaged.description });
  }
  return zones;
}

/** The files of the firewalld package below /usr/lib/firewalld. */
export function packagedFirewallFiles(extraServices: readonly string[]): { path: string; content: string }[] {
  const zones = Object.entries(packagedZones(extraServices)).map(([name, file]) => ({
    path: `/usr/lib/firewalld/zones/${name}.xml`,
    content: formatZone(file),
  }));
  const services = [...PACKAGED_SERVICES.values()].map((service) => ({
    path: `/usr/lib/firewalld/services/${service.name}.xml`,
    content: formatPackagedService(service.short, service),
  }));
  const policies = Object.entries(packagedPolicies()).map(([name, file]) => ({
    path: `/usr/lib/firewalld/policies/${name}.xml`,
    content: formatPolicy(file),
  }));
  return [...zones, ...services, ...policies];
}
