import { entryOf } from '../../../../kernel/records';
import { profileOf } from '../../../../machine/distribution/profile';
import { domainName } from '../../../../machine/domain';
import type { Machine } from '../../../../world/machine';
import type { Nic } from '../../../../world/network';
import type { World } from '../../../../world/world';
import { type Column, type TableStyle, table } from '../../../kit/table';
import { formatDate } from '../../../system/coreutils/dates';
import { domainState, domains, domainUuid, isOn } from '../domains';
import { footprint, imageAt } from '../images';
import { attributesOf, textOf } from '../libvirt/definition';
import { devicesOf, disksOf, macOf, sourceOf, targetOf } from '../libvirt/devices';
import { isPersistent, mustRun } from '../libvirt/domain';
import { consolePath, cpusOf, definitionOf, memoryOf, tapName } from '../libvirt/domain-xml';
import { attempt, LibvirtError } from '../libvirt/errors';
import { guestAgentError } from '../libvirt/guest-agent';
import { cpuTimeMs } from '../libvirt/usage';
import {
  byName,
  type Call,
  type Command,
  type Commands,
  exclusive,
  facts,
  lines,
  listing,
  ofDomain,
  passes,
  prettySize,
  yesNo,
} from './command';
import { askedDefinition } from './definitions';
import { askedInterface, findDisk } from './devices';
import { isListed } from './objects';

const idOf = (guest: Machine) => String((isOn(guest) && guest.domainId) || '-');

const list: Command = (call) => {
  const { libvirt, args } = call;
  exclusive(args, 'table', 'name', 'id', 'uuid');
  const has = (what: string, value: unknown) => ({ [`with-${what}`]: value, [`without-${what}`]: !value });
  const shown = domains(libvirt.world)
    .filter((guest) => {
      const state = domainState(guest);
      const states = {
        'state-running': state === 'running',
        'state-paused': state === 'paused',
        'state-shutoff': !isOn(guest),
        'state-other': false,
      };
      return (
        isListed(args, isOn(guest), guest.autostart, isPersistent(guest)) &&
        passes(
          args,
          states,
          has('snapshot', guest.snapshots.length),
          has('managed-save', guest.saved),
          has('checkpoint', false),
        )
      );
    })
    // Running ones by number, then the others by name.
    .sort(
      (a, b) => Number(isOn(b)) - Number(isOn(a)) || (isOn(a) ? (a.domainId ?? 0) - (b.domainId ?? 0) : byName(a, b)),
    );
  const fields = Object.entries({ uuid: domainUuid, id: idOf, name: domainName }).filter(([flag]) => args.has(flag));
  if (fields.length > 0) return lines(shown.map((guest) => fields.map(([, of]) => of(guest)).join(' ')));
  const rows = shown.map((guest) => [
    idOf(guest),
    domainName(guest),
    guest.saved && args.has('managed-save') ? 'saved' : domainState(guest),
    ...(args.has('title') ? [textOf(definitionOf(libvirt.host, guest), 'title')] : []),
  ]);
  return listing(call, ['Id', 'Name', 'State', ...(args.has('title') ? ['Title'] : [])], rows);
};

const info = ofDomain((guest, { libvirt: { world, host, isMock } }) => {
  const definition = definitionOf(host, guest);
  // The test driver gives the time of day for it.
  const cpu = isMock ? world.epoch + world.now : cpuTimeMs(world, guest);
  return facts([
    ['Id', idOf(guest)],
    ['Name', domainName(guest)],
    ['UUID', domainUuid(guest)],
    ['OS Type', isMock ? 'linux' : 'hvm'],
    ['State', domainState(guest)],
    ['CPU(s)', String(guest.cpus)],
    ['CPU time', isOn(guest) || isMock ? `${(cpu / 1000).toFixed(1)}s` : undefined],
    ['Max memory', `${memoryOf(definition, 'memory')} KiB`],
    ['Used memory', `${memoryOf(definition, 'currentMemory')} KiB`],
    ['Persistent', yesNo(isPersistent(guest))],
    ['Autostart', guest.autostart ? 'enable' : 'disable'],
    ['Managed save', yesNo(guest.saved)],
    ['Security model', isMock ? 'testSecurity' : profileOf(host).selinux ? 'selinux' : 'none'],
    ['Security DOI', isMock ? '' : '0'],
    ['Security label', isMock && isOn(guest) ? 'libvirt-test (enforcing)' : undefined],
  ]);
});

const state = ofDomain((guest, { args }) => {
  const reasons = {
    running: guest.stateReason ?? 'booted',
    paused: guest.stateReason === 'migrating' ? 'migrating' : 'user',
    'shut off': guest.offReason ?? 'unknown',
  };
  return `${domainState(guest)}${args.has('reason') ? ` (${reasons[domainState(guest)]})` : ''}\n`;
});

/** domifaddr is older than virsh's tables: its columns have a width of their own. */
const ADDRESSES: TableStyle = { start: ' ', between: ' ', rule: () => '-'.repeat(79) };
const ADDRESS_COLUMNS: readonly Column[] = [
  { heading: 'Name', width: 10 },
  { heading: 'MAC address', width: 20 },
  { heading: 'Protocol', width: 12 },
  { heading: 'Address' },
];

const leasesOf = (world: World, nic: Nic) =>
  (entryOf(world.networks, nic.network ?? '')?.leases ?? []).filter(
    ({ mac, expires }) => mac === nic.mac && expires > world.now,
  );

function sourceAsked({ libvirt, args }: Call, guest: Machine, failed: string): Promise<string> {
  const source = args.value('source') ?? 'lease';
  if (!/^(lease|agent|arp)$/.test(source)) throw new LibvirtError(`Unknown data source '${source}'`);
  return attempt(failed, () => {
    mustRun(guest);
    if (source === 'agent') throw guestAgentError(libvirt.host, guest);
    return source;
  });
}

const addresses = ofDomain(async (guest, call) => {
  const { world, host } = call.libvirt;
  const source = await sourceAsked(call, guest, 'Failed to query for interfaces addresses');
  const rows = guest.network.nics.flatMap((nic) => {
    const prefix = entryOf(world.networks, nic.network ?? '')?.address?.split('/')[1];
    const leased = leasesOf(world, nic).map(({ address }) => address);
    const heard = Object.entries(host.network.neighbours ?? {}).flatMap(([address, { mac }]) =>
      mac === nic.mac ? address : [],
    );
    return [...new Set(source === 'arp' ? [...leased, ...heard] : leased)].map((address) => [
      tapName(guest, nic),
      nic.mac,
      'ipv4',
      `${address}/${source === 'arp' ? 0 : prefix}`,
    ]);
  });
  return table(
    ADDRESSES,
    ADDRESS_COLUMNS,
    rows.filter(([name]) => name === (call.args.value('interface') ?? name)),
    { headings: !call.isQuiet },
  );
});

const hostname = ofDomain(async (guest, call) => {
  await sourceAsked(call, guest, 'failed to get hostname');
  const name = guest.network.nics
    .flatMap((nic) => leasesOf(call.libvirt.world, nic))
    .find((lease) => lease.hostname)?.hostname;
  if (!name)
    throw new LibvirtError(
      'failed to get hostname',
      `no hostname found: no hostname found for domain ${domainName(guest)}`,
    );
  return `${name.split('.')[0]}\n`;
});

const interfaces = ofDomain((guest, call) => {
  const rows = devicesOf(askedDefinition(call, guest), 'interface').map((nic) => [
    targetOf(nic) || '-',
    nic.attributes.type ?? '-',
    sourceOf(nic) ?? '-',
    attributesOf(nic, 'model').type ?? '-',
    macOf(nic),
  ]);
  return listing(call, ['Interface', 'Type', 'Source', 'Model', 'MAC'], rows);
});

const link = ofDomain((guest, call) => {
  const [key, nic] = [call.args.get('interface'), askedInterface(call, guest)];
  if (!nic) throw new LibvirtError(`Interface (${key.includes(':') ? 'mac' : 'dev'}: ${key}) not found.`);
  return `${key} ${attributesOf(nic, 'link').state ?? 'up'}`;
});

const disks = ofDomain((guest, call) => {
  const shown = (row: string[]) => row.slice(call.args.has('details') ? 0 : 2);
  const rows = devicesOf(askedDefinition(call, guest), 'disk').map((disk) => [
    disk.attributes.type ?? 'file',
    disk.attributes.device ?? '-',
    targetOf(disk),
    sourceOf(disk) ?? '-',
  ]);
  return listing(call, shown(['Type', 'Device', 'Target', 'Source']), rows.map(shown));
});

const diskSizes = ofDomain((guest, call) => {
  const {
    libvirt: { host },
    args,
  } = call;
  const headings = ['Capacity', 'Allocation', 'Physical'];
  const sizes = (key: string) => {
    const { source } = findDisk(call, guest, key);
    const { allocation, physical } = footprint(host, source);
    return [imageAt(host, source)?.capacity ?? 0, allocation, physical].map((bytes) =>
      args.has('human') ? prettySize(bytes, 3) : String(bytes),
    );
  };
  if (args.has('all'))
    return listing(
      call,
      ['Target', ...headings],
      disksOf(askedDefinition(call, guest)).map(({ target }) => [target, ...sizes(target)]),
    );
  if (!args.has('device')) throw new LibvirtError("command 'domblkinfo' requires <device> option");
  return facts(sizes(args.get('device')).map((size, at) => [headings[at] ?? '', size]));
});

const cpuCount = ofDomain((guest, call) => {
  const { libvirt, args } = call;
  exclusive(args, 'live', 'config', 'current');
  if (args.has('guest') && !isOn(guest))
    throw new LibvirtError(
      'Failed to retrieve vCPU count from the guest',
      'invalid argument: vCPU count provided by the guest agent can only be requested for live domains',
    );
  if (args.has('guest')) throw guestAgentError(libvirt.host, guest);
  if (args.has('live')) mustRun(guest);
  if (['maximum', 'active', 'live', 'config', 'current'].some(args.has))
    return `${cpusOf(askedDefinition(call, guest))[args.has('maximum') ? 'maximum' : 'current']}\n`;
  const scope = (['config', 'live'] as const).filter((which) => (which === 'live' ? isOn : isPersistent)(guest));
  return lines(
    (['maximum', 'current'] as const).flatMap((count) =>
      scope.map(
        (which) =>
          `${count.padEnd(12)} ${which.padEnd(12)} ${String(cpusOf(definitionOf(libvirt.host, guest, which))[count]).padStart(3)}`,
      ),
    ),
  );
});

const time = ofDomain((guest, { process, libvirt: { world, host, isMock }, args }) => {
  mustRun(guest);
  if (!isMock) throw guestAgentError(host, guest);
  return `Time: ${formatDate(process, world.epoch + world.now, args.has('pretty') ? '%Y-%m-%d %H:%M:%S' : '%s')}`;
});

/** Screens are numbered among the running domains that have one. */
const display = (prefix: string, missing: string) =>
  ofDomain((guest, { libvirt: { world, host } }) => {
    if (!isOn(guest)) throw new LibvirtError('Domain is not running');
    const screen = domains(world)
      .filter((each) => isOn(each) && devicesOf(definitionOf(host, each), 'graphics').length > 0)
      .indexOf(guest);
    if (screen < 0) throw new LibvirtError(missing);
    return `${prefix}127.0.0.1:${screen}\n`;
  });

const terminal = ofDomain((guest, { libvirt }) => {
  if (!isOn(guest) || libvirt.isMock) throw new LibvirtError();
  return `${consolePath(libvirt.world, guest)}\n`;
});

/** Questions that virsh lists under the management of domains. */
export const queryCommands: Commands = {
  "domdisplay <domain> [--include-password] [!--type <string>] [--all]  Show where a domain's screen is": display(
    'vnc://',
    'No graphical display found',
  ),
  'domhostname <domain> [--source <string>]  Show the name that a domain gave its DHCP server': hostname,
  'domid <domain>  Show the number of a domain': ofDomain((guest) => `${idOf(guest)}\n`),
  'domname <domain>  Show the name of a domain': ofDomain((guest) => `${domainName(guest)}\n`),
  'domuuid <domain>  Show the UUID of a domain': ofDomain((guest) => `${domainUuid(guest)}\n`),
  "ttyconsole <domain>  Show the host's end of a domain's serial line": terminal,
  'vcpucount <domain> [--maximum] [--active] [--live] [--config] [--current] [--guest]  Show how many processors a domain has':
    cpuCount,
  "vncdisplay <domain>  Show the number of a domain's screen": display(
    '',
    'Failed to get VNC port. Is this domain using VNC?',
  ),
};

export const monitorCommands: Commands = {
  'domblkinfo <domain> [--device <string>] [--human] [--all]  Show the sizes of a disk': diskSizes,
  'domblklist <domain> [--inactive] [--details]  Show the disks of a domain': disks,
  'domif-getlink <domain> <interface> [--config]  Show whether a network cable is plugged in': link,
  'domifaddr <domain> [--interface <string>] [~--full] [--source <string>]  Show the addresses of a domain': addresses,
  'domiflist <domain> [--inactive]  Show the network interfaces of a domain': interfaces,
  'dominfo <domain>  Show what a domain is and has': info,
  'domstate <domain> [--reason]  Show whether a domain runs': state,
  'domtime <domain> [!--now] [--pretty] [!--sync] [!--time <number>]  Show the clock of a domain': time,
  'list [--inactive] [--all] [--transient] [--persistent] [--with-snapshot] [--without-snapshot] [--with-checkpoint] [--without-checkpoint] [--state-running] [--state-paused] [--state-shutoff] [--state-other] [--autostart] [--no-autostart] [--with-managed-save] [--without-managed-save] [--uuid] [--name] [--id] [--table] [--managed-save] [--title]  Show the domains':
    list,
};
