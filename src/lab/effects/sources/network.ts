/** A machine's addresses, links, routes, connection profiles and host names. */
import { readFileIfThere } from '../../../machine/files';
import { parseHosts } from '../../../network/resolve';
import {
  addressesOf,
  isTrue,
  PROFILE_DIRECTORY,
  type Profile,
  profilesOf,
  routesOf,
  settingOf,
} from '../../../programs/network/netutils/manager/profile';
import { profileFiles } from '../../../programs/network/netutils/manager/profile-file';
import { profileFor } from '../../../programs/network/netutils/manager/service';
import { bondOptionsOf, deviceName } from '../../../programs/network/netutils/manager/software-devices';
import type { Machine } from '../../../world/machine';
import type { Entries } from '../../grading/state/entries';
import type { Reading } from '../fact';
import { paired, stored } from '../readings';
import { startsAtBoot } from './services';
import type { Source } from './source';

const cidrOf = ({ address, prefix }: { address: string; prefix: number }) => `${address}/${prefix}`;
const bondText = ({ mode, miimon }: { mode: string; miimon: number }) => `${mode}, miimon=${miimon}`;
const autoconnects = (profile: Profile) => isTrue(settingOf(profile, 'connection', 'autoconnect'), true);
const methodOf = (profile: Profile) => settingOf(profile, 'ipv4', 'method') ?? 'auto';

/** The machine as NetworkManager finds it at boot: with the profiles in its files, and none of them active. */
function withStoredProfiles(machine: Machine): Machine {
  const profiles = profileFiles(machine).flatMap(({ path, content, problem }, number) =>
    problem ? [] : { number, path, content },
  );
  const manager = { profiles, numbers: {}, lastNumber: 0, activating: {}, blocked: [], leases: {}, networking: true };

  return { ...machine, network: { ...machine.network, manager, activeConnections: {} } };
}

/** The profile that each device gets at boot. */
function bootProfiles(machine: Machine): Map<string, Profile> {
  const chosen = new Map<string, Profile>();
  if (!startsAtBoot(machine, 'NetworkManager.service')) return chosen;

  const booting = withStoredProfiles(machine);
  for (const nic of machine.network.nics) {
    const profile = !nic.dummy && nic.network !== null && profileFor(booting, nic);
    if (!profile) continue;
    chosen.set(nic.name, profile);
    booting.network.activeConnections = { ...booting.network.activeConnections, [nic.name]: profile.uuid };
  }

  for (const profile of profilesOf(booting))
    if (profile.type !== 'ethernet' && autoconnects(profile)) chosen.set(deviceName(profile), profile);
  return chosen;
}

function* configured(profiles: ReadonlyMap<string, Profile>): Entries {
  for (const [device, profile] of profiles) {
    const { addresses, gateway } = addressesOf(profile, 'ipv4');
    for (const address of addresses) yield [`address ${cidrOf(address)}`, device];
    for (const route of routesOf(profile)) yield [`route ${route.destination}`, route.gateway ?? device];
    if (gateway && !isTrue(settingOf(profile, 'ipv4', 'never-default'), false)) yield ['route default', gateway];
  }
}

function* addressReadings(machine: Machine): Iterable<Reading> {
  const { nics, routes, manager } = machine.network;
  const profiles = bootProfiles(machine);
  const running = new Map<string, string>();
  const leased = new Set<string>();

  for (const { name, addresses } of nics)
    for (const address of addresses.filter((each) => !/^(fe80|127\.|::1$)/.test(each.address))) {
      const key = `address ${cidrOf(address)}`;
      running.set(key, name);
      if (address.origin === 'dynamic' || address.address.includes(':')) leased.add(key);
    }
  for (const { destination, gateway, device, protocol } of routes.toSorted((a, b) => b.metric - a.metric))
    if (protocol !== 'kernel') running.set(`route ${destination}`, gateway ?? device);

  // What a profile with DHCP brings at boot depends on the server's answer.
  const dhcpDevices = [...profiles].flatMap(([device, profile]) => (methodOf(profile) === 'auto' ? device : []));
  for (const reading of paired(running, configured(profiles))) {
    const { key, now, boot } = reading;
    const needsDhcp =
      key === 'route default' ? dhcpDevices.length > 0 : leased.has(key) || dhcpDevices.includes(String(boot));
    yield needsDhcp || !manager || machine.kind === 'hypervisor' ? { key, now } : reading;
  }
}

function* profileEntries(machine: Machine): Entries {
  const profiles = profilesOf(machine).filter(({ path }) => path !== null);

  for (const [id, alike] of Map.groupBy(profiles, (profile) => profile.id)) {
    const summaries = alike.map((profile) =>
      [
        settingOf(profile, 'connection', 'interface-name') ?? profile.type,
        ...addressesOf(profile, 'ipv4').addresses.map(cidrOf),
        ...(methodOf(profile) === 'auto' && !settingOf(profile, 'connection', 'master') ? ['DHCP'] : []),
        ...['master', 'zone'].flatMap((name) => {
          const value = settingOf(profile, 'connection', name);
          return value ? `${name}=${value}` : [];
        }),
        ...[...(profile.file.get('bond') ?? [])].map(([name, value]) => `${name}=${value}`).sort(),
        ...(autoconnects(profile) ? [] : ['autoconnect=no']),
      ].join(' '),
    );
    if (alike.length > 1) yield [`profile ${id} copies`, String(alike.length)];
    yield [`profile ${id}`, summaries.sort().join('; ')];
  }
}

export const interfaces: Source = {
  topics: ['address', 'route', 'link', 'profile', 'ignored'],
  paths: [PROFILE_DIRECTORY, '/etc/resolv.conf'],
  inputs: ({ network }) => [network.nics, network.routes, network.manager?.profiles],
  *read(machine) {
    yield* addressReadings(machine);

    for (const [key, value] of profileEntries(withStoredProfiles(machine))) yield stored(key, value);
    for (const { path, problem } of profileFiles(machine))
      if (problem) yield stored(`ignored NetworkManager ${path}`, problem);

    const profiles = machine.network.nics.some(({ bond }) => bond) ? bootProfiles(machine) : undefined;
    for (const { name, up, mtu, port, bond } of machine.network.nics) {
      if (name.startsWith('vnet')) continue;
      yield { key: `link ${name}`, now: up };
      yield { key: `link ${name} mtu`, now: String(mtu) };
      if (port) yield { key: `link ${name} master`, now: port.master };

      const profile = profiles?.get(name);
      if (bond)
        yield { key: `link ${name} bond`, now: bondText(bond), boot: profile && bondText(bondOptionsOf(profile)) };
    }
  },
};

export const hostsFile: Source = {
  topics: ['hosts'],
  paths: ['/etc/hosts'],
  *read(machine) {
    const lines = parseHosts(readFileIfThere(machine, '/etc/hosts') ?? '');
    const pairs = lines.flatMap(({ address, names }) => names.map((name) => ({ name, address })));

    for (const [name, alike] of Map.groupBy(pairs, (pair) => pair.name))
      yield stored(`hosts ${name}`, [...new Set(alike.map(({ address }) => address))].join(' '));
  },
};
