/** All that is known of a domain as numbers. */
import { domainName } from '../../../../machine/domain';
import { readFileIfThere } from '../../../../machine/files';
import type { Machine } from '../../../../world/machine';
import { domainState, domains, isOn } from '../domains';
import { footprint, imageAt } from '../images';
import type { Connection } from '../libvirt/connection';
import { disksOf } from '../libvirt/devices';
import { findDomain, isPersistent, mustRun } from '../libvirt/domain';
import { cpusOf, definitionOf, memoryOf, tapName } from '../libvirt/domain-xml';
import { attempt } from '../libvirt/errors';
import { cpuTimes, diskUsage, interfaceUsage, residentKib } from '../libvirt/usage';
import { type Call, type Command, type Commands, lines, ofDomain, passes } from './command';
import { noticeStoppedCounters } from './counters';
import { upTo } from './cpu-list';

type Group = (libvirt: Connection, guest: Machine) => string[];

const STATES = { running: 1, paused: 3, 'shut off': 5 };
const ON_REASONS = {
  running: ['unknown', 'booted', 'migrated', 'restored', 'from snapshot', 'unpaused'],
  paused: ['unknown', 'user', 'migrating'],
};
const OFF_REASONS = [undefined, 'shutdown', 'destroyed', 'crashed', 'migrated', 'saved', 'failed', 'from snapshot'];

const fields = (prefix: string, values: object) =>
  Object.entries(values).map(([name, value]) => `  ${prefix}.${name}=${value}`);
const numbered = (prefix: string, all: readonly object[]) => all.flatMap((each, at) => fields(`${prefix}.${at}`, each));
const counted = (prefix: string, all: readonly object[]) => [
  ...fields(prefix, { count: all.length }),
  ...numbered(prefix, all),
];

const whileOn =
  (group: Group): Group =>
  (libvirt, guest) =>
    isOn(guest) ? group(libvirt, guest) : [];

const state: Group = (_libvirt, guest) =>
  fields('state', {
    state: STATES[domainState(guest)],
    reason: isOn(guest)
      ? Math.max(1, ON_REASONS[guest.power === 'paused' ? 'paused' : 'running'].indexOf(guest.stateReason ?? ''))
      : OFF_REASONS.indexOf(guest.offReason),
  });

const cpuTotal: Group = ({ world }, guest) =>
  fields('cpu', {
    ...cpuTimes(world, guest),
    'cache.monitor.count': 0,
    'haltpoll.success.time': 0,
    'haltpoll.fail.time': 0,
  });

const balloon: Group = ({ host }, guest) => {
  const definition = definitionOf(host, guest);
  return fields('balloon', {
    current: memoryOf(definition, 'currentMemory'),
    maximum: memoryOf(definition, 'memory'),
    ...(isOn(guest) && { 'last-update': 0, rss: residentKib(guest) }),
  });
};

const vcpu: Group = ({ world, host }, guest) => {
  const time = Math.round(cpuTimes(world, guest).time / guest.cpus);
  const running = upTo(isOn(guest) ? guest.cpus : 0).map(() => ({ state: 1, time, wait: 0, delay: 0 }));
  return [
    ...fields('vcpu', { current: guest.cpus, maximum: cpusOf(definitionOf(host, guest)).maximum }),
    ...numbered('vcpu', running),
  ];
};

const interfaces: Group = ({ world, host }, guest) => {
  const { bytes, packets } = interfaceUsage(world, host, guest);
  const counters = (way: string) => ({
    [`${way}.bytes`]: bytes,
    [`${way}.pkts`]: packets,
    [`${way}.errs`]: 0,
    [`${way}.drop`]: 0,
  });
  return counted(
    'net',
    guest.network.nics
      .filter(({ dummy }) => !dummy)
      .map((nic) => ({ name: tapName(guest, nic), ...counters('rx'), ...counters('tx') })),
  );
};

function requests({ world, host }: Connection, guest: Machine, isSystemDisk: boolean): object {
  const usage = diskUsage(world, host, guest, isSystemDisk);
  return {
    'rd.reqs': usage.reads,
    'rd.bytes': usage.readBytes,
    'rd.times': usage.readNs,
    'wr.reqs': usage.writes,
    'wr.bytes': usage.writtenBytes,
    'wr.times': usage.writeNs,
    'fl.reqs': usage.flushes,
    'fl.times': usage.flushNs,
  };
}

const block: Group = (libvirt, guest) => {
  const { host } = libvirt;
  const disks = disksOf(definitionOf(host, guest));
  return counted(
    'block',
    disks.map(({ target, source }, at) => {
      const { allocation, physical } = footprint(host, source);
      return {
        name: target,
        path: source,
        ...(isOn(guest) && { backingIndex: disks.length - at, ...requests(libvirt, guest, at === 0) }),
        allocation,
        capacity: imageAt(host, source)?.capacity ?? 0,
        physical,
      };
    }),
  );
};

const dirtyRate: Group = () =>
  fields('dirtyrate', { calc_status: 0, calc_start_time: 0, calc_period: 0, calc_mode: 'page-sampling' });

/** By the option that selects them. */
const GROUPS: readonly (readonly [option: string, group: Group])[] = [
  ['state', state],
  ['cpu-total', whileOn(cpuTotal)],
  ['balloon', balloon],
  ['vcpu', vcpu],
  ['interface', whileOn(interfaces)],
  ['block', block],
  ['dirtyrate', whileOn(dirtyRate)],
];

function statistics(call: Call, guest: Machine): string {
  const { libvirt, args } = call;
  const offered = GROUPS.slice(0, libvirt.isMock ? 1 : undefined);
  const asked = offered.filter(([option]) => args.has(option));
  const shown = asked.length > 0 ? asked : offered;
  if (isOn(guest) && shown.some(([option]) => option === 'interface' || option === 'block'))
    noticeStoppedCounters(call, guest);

  return lines([`Domain: '${domainName(guest)}'`, ...shown.flatMap(([, group]) => group(libvirt, guest))]);
}

function isListed({ args }: Call, guest: Machine): boolean {
  const now = domainState(guest);
  return passes(
    args,
    { 'list-active': isOn(guest), 'list-inactive': !isOn(guest) },
    { 'list-persistent': isPersistent(guest), 'list-transient': !isPersistent(guest) },
    { 'list-running': now === 'running', 'list-paused': now === 'paused', 'list-shutoff': !isOn(guest) },
  );
}

const domstats: Command = (call) => {
  const { libvirt, args } = call;
  const all = args.rest.length > 0 ? args.rest.map((key) => findDomain(libvirt.world, key)) : domains(libvirt.world);
  return all
    .filter((guest) => isListed(call, guest))
    .map((guest) => statistics(call, guest))
    .join('\n');
};

/** The balloon's size, and what the guest's driver for it reports. */
const memory = ofDomain(async (guest, { libvirt }) => {
  await attempt(`Failed to get memory statistics for domain ${domainName(guest)}`, () => mustRun(guest));
  const meminfo = readFileIfThere(guest, '/proc/meminfo') ?? '';
  const reported = Object.entries({
    unused: /MemFree:\s*(\d+)/,
    available: /MemTotal:\s*(\d+)/,
    usable: /MemAvailable:\s*(\d+)/,
  }).flatMap(
    ([name, pattern]) =>
      pattern
        .exec(meminfo)
        ?.slice(1)
        .map((value) => `${name} ${value}`) ?? [],
  );
  if (libvirt.isMock) return '';
  return lines([`actual ${guest.memoryMib * 1024}`, ...reported, 'last_update 0', `rss ${residentKib(guest)}`]);
});

export const statisticsCommands: Commands = {
  "dommemstat <domain> [!--period <number>] [!--config] [--live] [--current]  Show a domain's memory": memory,
  'domstats [--state] [--cpu-total] [--balloon] [--vcpu] [--interface] [--block] [--dirtyrate] [--list-active] [--list-inactive] [--list-persistent] [--list-transient] [--list-running] [--list-paused] [--list-shutoff] [--raw] [--nowait] [[--domain] <string>]...  Show domains as numbers':
    domstats,
};
