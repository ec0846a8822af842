import { type EventHandlers, schedule } from '../kernel/events';
import { entryOf } from '../kernel/records';
import { namesIn } from '../kernel/support';
import { inPrefix } from '../network/addresses';
import { connect } from '../network/reach';
import { lookup } from '../network/resolve';
import { listen } from '../network/sockets';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import realDirectives from './chrony-directives.probed.json' with { type: 'json' };
import { profileOf } from './distribution/profile';
import { readFileIfThere } from './files';
import { logTo } from './log';
import type { ServiceBehaviour, ServiceTable } from './service';

declare module '../kernel/events' {
  interface EventMap {
    /** chronyd has polled its time sources often enough to select one, or to find that none responds. */
    'chronyd.select': { machine: string; pid: number };
  }
}

/** Ms from the start of chronyd until it selects a source, with `iburst`. */
const SELECT_MS = 6_000;
const RETRY_MS = 64_000;

/** A time source of chrony.conf as chronyd sees it now. */
export interface TimeSource {
  name: string;
  address: string;
  reachable: boolean;
}

const DIRECTIVES = new Set(namesIn(realDirectives));

/** The lines of chrony.conf, each as its words. */
function chronyConfig(machine: Machine): string[][] {
  const text =
    readFileIfThere(machine, profileOf(machine).chrony.config) ?? readFileIfThere(machine, '/etc/chrony.conf') ?? '';
  return text.split('\n').map((line) => line.trim().split(/\s+/));
}

/** The words that begin a line of chrony.conf and are no directive. */
export function invalidChronyDirectives(machine: Machine): string[] {
  return chronyConfig(machine)
    .map(([word = '']) => word)
    .filter((word) => /^[^#!;%]/.test(word) && !DIRECTIVES.has(word.toLowerCase()));
}

/** Whether a machine's chronyd gives its time to a client: it must allow the address, and have a time to give. */
function servesTime(world: World, server: Machine, client: string, asking: readonly string[]): boolean {
  const config = chronyConfig(server);
  const isAllowed = config.some(([directive, ...words]) => {
    const subnet = words.find((word) => word !== 'all') ?? '0/0';
    const [start = '', prefix] = subnet.split('/');
    const parts = start.split('.');
    const network = [...parts, 0, 0, 0].slice(0, 4).join('.');
    return directive === 'allow' && inPrefix(client, network, Number(prefix ?? parts.length * 8));
  });
  if (!isAllowed || asking.includes(server.name)) return false;
  return (
    config.some(([directive]) => directive === 'local') ||
    timeSources(world, server, asking).some((source) => source.reachable)
  );
}

/** The sources that chrony.conf names and that resolve; a pool gives up to four. `asking` are the machine's own clients. */
export function timeSources(world: World, machine: Machine, asking: readonly string[] = []): TimeSource[] {
  const sources: TimeSource[] = [];
  for (const [kind, name = ''] of chronyConfig(machine)) {
    if (kind !== 'server' && kind !== 'pool' && kind !== 'peer') continue;
    const found = lookup(world, machine.name, name);
    if (found.kind !== 'found') continue;
    for (const address of found.addresses.slice(0, kind === 'pool' ? 4 : 1)) {
      const way = connect(world, machine.name, address, 123, 'udp');
      const server = way.kind === 'connected' && entryOf(world.machines, way.machine);
      const reachable =
        way.kind === 'connected' && (!server || servesTime(world, server, way.source, [...asking, machine.name]));
      sources.push({ name: address, address, reachable });
    }
  }
  return sources;
}

/** Whether chronyd has synchronized the clock to a source, as timedatectl and chronyc report. */
export function isSynchronized(world: World, machine: Machine): boolean {
  const unit = profileOf(machine).chrony.unit;
  const state = entryOf(machine.units, unit);
  if (state?.active !== 'active' || world.now - state.since < SELECT_MS) return false;
  return timeSources(world, machine).some((source) => source.reachable);
}

const chronyCommand = (machine: Machine) => `/usr/sbin/chronyd -F ${profileOf(machine).chrony.seccompLevel}`;

const FEATURES = '+CMDMON +NTP +REFCLOCK +RTC +PRIVDROP +SCFILTER +SIGND +ASYNCDNS +NTS +SECHASH +IPV6';

function chronyLog(world: World, machine: Machine, pid: number, message: string, priority = 6): void {
  logTo(world, machine, { identifier: 'chronyd', pid, unit: profileOf(machine).chrony.unit, message, priority });
}

const chronyd: ServiceBehaviour = {
  options: / -F \d/,
  start(world, machine, pid) {
    const version = machine.packages.chrony?.version.replace(/-.*/, '') ?? '4.3';
    const { debugBuild, logsKeys, seccompLevel } = profileOf(machine).chrony;
    const features = `${FEATURES} ${debugBuild ? '+' : '-'}DEBUG`;
    chronyLog(world, machine, pid, `chronyd version ${version} starting (${features})`);
    const config = chronyConfig(machine);
    const [invalid] = invalidChronyDirectives(machine);
    const wrong = config.findIndex(([word]) => word === invalid);
    if (wrong >= 0) {
      const place = `line ${wrong + 1} in file ${profileOf(machine).chrony.config}`;
      chronyLog(world, machine, pid, `Fatal error : Invalid directive at ${place}`, 2);
      return { kind: 'failed', status: 1, after: 10 };
    }
    if (logsKeys) chronyLog(world, machine, pid, 'Loaded 0 symmetric keys');
    chronyLog(world, machine, pid, 'Using right/UTC timezone to obtain leap second data');
    chronyLog(world, machine, pid, `Loaded seccomp filter (level ${seccompLevel})`);
    const unit = profileOf(machine).chrony.unit;
    for (const address of ['127.0.0.1', '::1']) {
      listen(machine, { protocol: 'udp', address, port: 323, process: 'chronyd', pid, unit });
    }
    if (config.some(([directive]) => directive === 'allow'))
      listen(machine, { protocol: 'udp', address: '0.0.0.0', port: 123, process: 'chronyd', pid, unit });
    schedule(world, SELECT_MS, 'chronyd.select', { machine: machine.name, pid }, { machine: machine.name });
    return { kind: 'starting', readyAfter: 120 };
  },
  stop(world, machine) {
    chronyLog(world, machine, entryOf(machine.units, profileOf(machine).chrony.unit)?.mainPid ?? 0, 'chronyd exiting');
    return 30;
  },
  ended() {},
  command: chronyCommand,
  children: (machine) => (profileOf(machine).chrony.forksHelper ? [chronyCommand(machine)] : []),
};

/** A stub for a oneshot service that only takes time, because its work is simulated elsewhere or not needed. */
export function oneshot(time: number): ServiceBehaviour {
  return { start: () => ({ kind: 'starting', readyAfter: time }), stop: () => 5, ended() {} };
}

/** A stub for a daemon that starts and stops but has no simulated function. */
export function idleDaemon(readyAfter: number): ServiceBehaviour {
  return { start: () => ({ kind: 'starting', readyAfter }), stop: () => 20, ended() {} };
}

export const services: ServiceTable = {
  'chronyd.service': chronyd,
  'chrony.service': chronyd,
  'systemd-tmpfiles-setup.service': oneshot(40),
  'systemd-tmpfiles-clean.service': oneshot(60),
  'systemd-journal-flush.service': oneshot(20),
};

export const handlers: EventHandlers = {
  'chronyd.select': (world, { machine: name, pid }) => {
    const machine = entryOf(world.machines, name);
    if (!machine || entryOf(machine.units, profileOf(machine).chrony.unit)?.mainPid !== pid) return;
    const source = timeSources(world, machine).find((candidate) => candidate.reachable);
    if (source) chronyLog(world, machine, pid, `Selected source ${source.address}`);
    else schedule(world, RETRY_MS, 'chronyd.select', { machine: name, pid }, { machine: name });
  },
};
