import { chronyUnit, isSynchronized } from '../../../machine/daemons';
import { enablementOf } from '../../../machine/enablement';
import { lookup, makeSymlink, readFileIfThere, removeFileIfThere, writeFile } from '../../../machine/files';
import { logTo } from '../../../machine/log';
import { findUnitFile } from '../../../machine/unitload';
import { disableUnit, enableUnit, isActive, requestJob } from '../../../machine/units';
import type { Process } from '../../../shell/process';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import { getopt } from '../../kit/dialects';
import { type Labelled, labels } from '../../kit/labels';
import { type Given, optionList, readOptions } from '../../kit/options';
import { verbTable } from '../../kit/verbs';
import { formatDate, timeZone } from '../coreutils/dates';
import { timestamp, unixTime } from './format';
import { print, type RunTool, tool } from './tool';
import { timeZones } from './zones';

function osField(process: Process, field: string): string | null {
  const text = readFileIfThere(process.machine, '/etc/os-release') ?? '';
  return new RegExp(`^${field}="?([^"\n]*)"?$`, 'm').exec(text)?.[1] ?? null;
}

/** Sets the host name of the running kernel and the one in /etc/hostname; rules of hostnamed for strange names. */
export function setHostname(world: World, machineName: string, typed: string, kernelOnly = false): void {
  const machine = world.machines[machineName];
  if (!machine) return;
  const name = typed
    .replace(/[^A-Za-z0-9._-]/g, '')
    .replace(/^[-.]+|[-.]+$/g, '')
    .slice(0, 64);
  if (!kernelOnly) writeFile(machine, '/etc/hostname', `${name}\n`, { time: world.epoch + world.now });
  machine.hostname = name || 'localhost';
  writeFile(machine, '/proc/sys/kernel/hostname', `${machine.hostname}\n`, { time: world.epoch + world.now });
  logTo(world, machine, {
    identifier: 'systemd-hostnamed',
    pid: machine.nextPid++,
    unit: 'systemd-hostnamed.service',
    message: `Hostname set to <${machine.hostname}> (static)`,
  });
}

/** What /etc/machine-info can say, with the words of hostnamectl's verbs. */
const FACTS = {
  pretty: 'PRETTY_HOSTNAME',
  'icon-name': 'ICON_NAME',
  chassis: 'CHASSIS',
  deployment: 'DEPLOYMENT',
  location: 'LOCATION',
} as const;
type Fact = keyof typeof FACTS;

const INFO = '/etc/machine-info';

function fact(machine: Machine, name: Fact): string | undefined {
  const text = readFileIfThere(machine, INFO) ?? '';
  const value = new RegExp(`^${FACTS[name]}=(.*)$`, 'm').exec(text)?.[1]?.replace(/^"(.*)"$/, '$1');
  return value === '' ? undefined : value;
}

/** Writes a fact down, or strikes it out where the text is empty. */
function setFact(world: World, machine: Machine, name: Fact, value: string): void {
  const time = world.epoch + world.now;
  const others = (readFileIfThere(machine, INFO) ?? '')
    .split('\n')
    .filter((line) => line !== '' && !line.startsWith(`${FACTS[name]}=`));
  const own = /^[\w.@%/-]*$/.test(value) ? value : `"${value.replace(/["\\$`]/g, '\\$&')}"`;
  const lines = value === '' ? others : [...others, `${FACTS[name]}=${own}`];
  if (lines.length === 0) removeFileIfThere(machine, INFO, time);
  else writeFile(machine, INFO, `${lines.join('\n')}\n`, { time });
}

const CHASSIS = [
  ...['vm', 'container', 'desktop', 'laptop', 'convertible', 'server', 'tablet', 'handset', 'watch', 'embedded'],
];

/** What hostnamed refuses; null: it takes the value. */
function refusedFact(name: Fact, value: string): string | null {
  if (value === '') return null;
  if (name === 'chassis' && !CHASSIS.includes(value)) return `Invalid chassis '${value}'`;
  if (name === 'deployment' && !/^[\w.-]+$/.test(value)) return `Invalid deployment '${value}'`;
  if (name === 'icon-name' && (value.includes('/') || value.length > 255)) return `Invalid icon name '${value}'`;
  return null;
}

const factVerb =
  (name: Exclude<Fact, 'pretty'>): RunTool =>
  async (process, _given, [value]) => {
    if (value === undefined) {
      await process.stdout.write(`${factOr(process, name)}\n`);
      return 0;
    }
    const what = name === 'icon-name' ? 'icon' : name;
    const refused = process.credentials.uid === 0 ? refusedFact(name, value) : 'Interactive authentication required.';
    if (refused !== null) {
      await process.stderr.write(`Could not set ${what}: ${refused}\n`);
      return 1;
    }
    process.transact((world, machine) => setFact(world, machine, name, value));
    return 0;
  };

function factOr(process: Process, name: Fact): string {
  if (name === 'chassis') return chassis(process);
  return fact(process.machine, name) ?? (name === 'icon-name' ? `computer-${chassis(process)}` : '');
}

async function showHost(process: Process, given: Given): Promise<number> {
  if (given.value('json')) await process.stdout.write(hostJson(process));
  else if (given.has('static') || given.has('transient') || given.has('pretty')) {
    const pretty = given.has('pretty') && !given.has('static') && !given.has('transient');
    const { hostname } = process.machine;
    const plain = given.has('transient') && !given.has('static') ? hostname : staticName(process);
    await process.stdout.write(`${pretty ? factOr(process, 'pretty') : plain}\n`);
  } else await process.stdout.write(hostStatus(process));
  return 0;
}

async function nameHost(process: Process, given: Given, [name]: readonly string[]): Promise<number> {
  if (name !== undefined) return changeName(process, name, given);
  return showHost(process, given.has('pretty') || given.has('transient') ? given : STATIC);
}

const STATIC: Given = readOptions(
  ['--static'],
  optionList('--static', '--transient', '--pretty', '--json=VALUE'),
  getopt,
);

export const hostVerbs = verbTable<RunTool>({
  'status  Show the names, and what machine it is': showHost,
  'hostname [NAME]  Show or set the host name': nameHost,
  'set-hostname NAME': nameHost,
  'icon-name [NAME]  Show or set the icon': factVerb('icon-name'),
  'chassis [NAME]  Show or set the kind of machine': factVerb('chassis'),
  'deployment [NAME]  Show or set what it is used for': factVerb('deployment'),
  'location [NAME]  Show or set where it stands': factVerb('location'),
});

export const hostnamectl = tool('Query or change system hostname.', hostVerbs);

function staticName(process: Process): string {
  return readFileIfThere(process.machine, '/etc/hostname')?.trim() || process.machine.hostname;
}

async function changeName(process: Process, value: string, parsed: Given): Promise<number> {
  if (process.credentials.uid !== 0) {
    await process.stderr.write('Could not set static hostname: Interactive authentication required.\n');
    return 1;
  }
  const only = (kind: 'static' | 'transient' | 'pretty') =>
    parsed.has(kind) || !(['static', 'transient', 'pretty'] as const).some((other) => parsed.has(other));
  process.transact((world, machine) => {
    // A name that can't be a host's is the pretty one, and the others are made of it.
    const plain = /^[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?$/.test(value);
    if (only('pretty')) setFact(world, machine, 'pretty', plain && !parsed.has('pretty') ? '' : value);
    if (only('static') || only('transient')) setHostname(world, process.machineName, value, !only('static'));
  });
  return 0;
}

function chassis(process: Process): string {
  const { machine } = process;
  return fact(machine, 'chassis') ?? { kvm: 'vm', container: 'container', none: 'server' }[machine.virtualization];
}

function hostStatus(process: Process): string {
  const { machine } = process;
  const symbols: Record<string, string> = { vm: '🖴', container: '☐', server: '🖳', desktop: '🖥️', laptop: '💻' };
  const symbol = symbols[chassis(process)] ?? '';
  const guest = machine.virtualization === 'kvm';
  const kind = chassis(process);
  const name = staticName(process);
  const rows: Labelled[] = [
    ['Static hostname', name],
    ['Pretty hostname', fact(machine, 'pretty')],
    ['Transient hostname', machine.hostname === name ? undefined : machine.hostname],
    ['Icon name', factOr(process, 'icon-name')],
    ['Chassis', `${kind} ${symbol}`.trimEnd()],
    ['Deployment', fact(machine, 'deployment')],
    ['Location', fact(machine, 'location')],
    ['Machine ID', machine.machineId],
    ['Boot ID', machine.bootId],
    ['Virtualization', { kvm: 'kvm', container: 'systemd-nspawn', none: undefined }[machine.virtualization]],
    ['Operating System', osField(process, 'PRETTY_NAME') ?? ''],
    ['CPE OS Name', osField(process, 'CPE_NAME') ?? undefined],
    ['Kernel', `Linux ${machine.kernel}`],
    ['Architecture', 'x86-64'],
    ['Hardware Vendor', guest ? 'QEMU' : undefined],
    ['Hardware Model', guest ? 'Standard PC _Q35 + ICH9, 2009_' : undefined],
    [
      'Firmware Version',
      guest ? (machine.distribution === 'debian-12' ? '1.16.2-debian-1.16.2-1' : '1.16.1-1.el9') : undefined,
    ],
  ];
  return labels(rows, { align: 'right', between: ': ' });
}

function hostJson(process: Process): string {
  const { machine } = process;
  return `${JSON.stringify({
    Hostname: machine.hostname,
    StaticHostname: staticName(process),
    PrettyHostname: fact(machine, 'pretty') ?? null,
    DefaultHostname: 'localhost',
    HostnameSource: 'static',
    IconName: factOr(process, 'icon-name'),
    Chassis: chassis(process),
    Deployment: fact(machine, 'deployment') ?? null,
    Location: fact(machine, 'location') ?? null,
    KernelName: 'Linux',
    KernelRelease: machine.kernel,
    OperatingSystemPrettyName: osField(process, 'PRETTY_NAME'),
    OperatingSystemCPEName: osField(process, 'CPE_NAME'),
    OperatingSystemHomeURL: osField(process, 'HOME_URL'),
  })}\n`;
}

function ntpActive(process: Process): boolean {
  return isActive(process.machine, chronyUnit(process.machine));
}

function hasNtp(process: Process): boolean {
  return findUnitFile(process.machine, chronyUnit(process.machine)).kind === 'file';
}

/** What the services say that somebody may not change. */
const TIME_SETTINGS: Readonly<Record<string, string>> = {
  'set-timezone': 'time zone',
  'set-ntp': 'ntp',
  'set-time': 'time',
  'set-local-rtc': 'local RTC',
};

const setTime: RunTool = async (process, _given, [value = ''], verb) => {
  if (process.credentials.uid === 0) return changeTime(process, verb, value);
  await process.stderr.write(`Failed to set ${TIME_SETTINGS[verb]}: Interactive authentication required.\n`);
  return 1;
};

const noTimesync: RunTool = async (process) => {
  await process.stderr.write(
    'Failed to query server: The name org.freedesktop.timesync1 was not provided by any .service files\n',
  );
  return 1;
};

export const timeVerbs = verbTable<RunTool>({
  'status  Show the time, its zone, and whether it is synchronized': print(timeStatus),
  'show  Show the same as properties': showTime,
  'set-time TIME  Set the clock': setTime,
  'set-timezone ZONE  Set the time zone': setTime,
  'list-timezones  Show all time zones': print(() => timeZones.map((zone) => `${zone}\n`).join('')),
  'set-local-rtc BOOL  Let the hardware clock show local time': setTime,
  'set-ntp BOOL  Let chronyd set the clock, or not': setTime,
  'timesync-status  Show how systemd-timesyncd is doing': noTimesync,
  'show-timesync  Show the same as properties': noTimesync,
});

export const timedatectl = tool('Query or change system time and date settings.', timeVerbs);

async function changeTime(process: Process, verb: string, value: string): Promise<number> {
  if (verb === 'set-timezone') {
    if (!timeZones.includes(value)) {
      await process.stderr.write(`Failed to set time zone: Invalid or not installed time zone '${value}'\n`);
      return 1;
    }
    process.transact((world, machine) => {
      const time = world.epoch + world.now;
      removeFileIfThere(machine, '/etc/localtime', time);
      if (lookup(machine, '/etc/localtime', { follow: false })) machine.root.mtime = time;
      makeSymlink(machine, `../usr/share/zoneinfo/${value}`, '/etc/localtime', { time });
      const file = `/usr/share/zoneinfo/${value}`;
      if (!lookup(machine, file)) writeFile(machine, file, 'TZif2', { time, makeParents: true });
    });
    return 0;
  }
  if (verb === 'set-ntp') {
    const on = /^(1|yes|true|on|y)$/i.test(value);
    if (!on && !/^(0|no|false|off|n)$/i.test(value)) {
      await process.stderr.write(`Failed to parse boolean: ${value}\n`);
      return 1;
    }
    if (!hasNtp(process)) {
      await process.stderr.write('Failed to set ntp: NTP not supported\n');
      return 1;
    }
    const unit = chronyUnit(process.machine);
    process.transact((world) => {
      if (on) enableUnit(world, process.machineName, unit);
      else disableUnit(world, process.machineName, unit);
      requestJob(world, process.machineName, unit, on ? 'start' : 'stop');
    });
    await process.until((world) =>
      world.machines[process.machineName]?.jobs.some((job) => job.unit === unit) ? undefined : true,
    );
    return 0;
  }
  if (verb === 'set-local-rtc') {
    if (!/^(0|1|yes|no|true|false|on|off)$/i.test(value)) {
      await process.stderr.write(`Failed to parse local RTC setting '${value}': Invalid argument\n`);
      return 1;
    }
    const local = /^(1|yes|true|on)$/i.test(value);
    process.transact((world, machine) => {
      const time = world.epoch + world.now;
      if (local) writeFile(machine, '/etc/adjtime', '0.0 0 0.0\n0\nLOCAL\n', { time });
      else removeFileIfThere(machine, '/etc/adjtime', time);
    });
    return 0;
  }
  if (verb === 'set-time' && ntpActive(process)) {
    await process.stderr.write('Failed to set time: Automatic time synchronization is enabled\n');
    return 1;
  }
  return 0;
}

/** Whether the hardware clock shows local time. */
function localRtc({ machine }: Process): boolean {
  return /^LOCAL$/m.test(readFileIfThere(machine, '/etc/adjtime') ?? '');
}

function zoneText(process: Process): string {
  const zone = timeZone(process);
  return `${zone} (${formatDate(process, unixTime(process, process.world.now), '%Z, %z')})`;
}

function timeStatus(process: Process): string {
  const now = unixTime(process, process.world.now);
  const utc = { env: { TZ: 'UTC' }, machine: process.machine };
  const rows: Labelled[] = [
    ['Local time', timestamp(process, now)],
    ['Universal time', formatDate(utc, now, '%a %Y-%m-%d %H:%M:%S UTC')],
    ['RTC time', formatDate(localRtc(process) ? process : utc, now, '%a %Y-%m-%d %H:%M:%S')],
    ['Time zone', zoneText(process)],
    ['System clock synchronized', isSynchronized(process.world, process.machine) ? 'yes' : 'no'],
    ['NTP service', hasNtp(process) ? (ntpActive(process) ? 'active' : 'inactive') : 'n/a'],
    ['RTC in local TZ', localRtc(process) ? 'yes' : 'no'],
  ];
  const warning = localRtc(process)
    ? "\nWarning: The system is configured to read the RTC time in the local time zone.\n         This mode cannot be fully supported. It will create various problems\n         with time zone changes and daylight saving time adjustments. The RTC\n         time is never updated, it relies on external facilities to maintain it.\n         If at all possible, use RTC in UTC by calling\n         'timedatectl set-local-rtc 0'.\n"
    : '';
  return labels(rows, { width: 25, align: 'right', between: ': ' }) + warning;
}

async function showTime(process: Process, parsed: Given): Promise<number> {
  const now = timestamp(process, unixTime(process, process.world.now));
  const yes = (value: boolean) => (value ? 'yes' : 'no');
  const rows: Labelled[] = [
    ['Timezone', timeZone(process)],
    ['LocalRTC', yes(localRtc(process))],
    ['CanNTP', yes(hasNtp(process))],
    [
      'NTP',
      yes(
        hasNtp(process) &&
          (ntpActive(process) || enablementOf(process.machine, chronyUnit(process.machine)) === 'enabled'),
      ),
    ],
    ['NTPSynchronized', yes(isSynchronized(process.world, process.machine))],
    ['TimeUSec', now],
    ['RTCTimeUSec', now],
  ];
  const wanted = parsed.values('property').flatMap((value) => value.split(','));
  for (const [key, value] of rows) {
    if (wanted.length > 0 && !wanted.includes(key)) continue;
    await process.stdout.write(parsed.has('value') ? `${value}\n` : `${key}=${value}\n`);
  }
  return 0;
}

function localeStatus({ machine }: Process): string {
  const locale = readFileIfThere(machine, '/etc/locale.conf')?.trim() ?? '';
  const keymap = /^KEYMAP="?([^"\n]*)"?/m.exec(readFileIfThere(machine, '/etc/vconsole.conf') ?? '')?.[1];
  return `System Locale: ${locale === '' ? '(unset)' : locale.replaceAll('"', '')}\n    VC Keymap: ${keymap ?? '(unset)'}\n   X11 Layout: ${keymap ?? '(unset)'}\n`;
}

const KEYMAPS = 'br-abnt2 de de-latin1 es fr it jp106 kr pt ru se-latin1 uk us'.split(' ');
/** Languages whose texts the base system has. */
const LOCALES = ['C.UTF-8', 'en_AU.UTF-8', 'en_CA.UTF-8', 'en_GB.UTF-8', 'en_US.UTF-8', 'ko_KR.UTF-8'];

const localeVerb =
  (change: (process: Process, values: readonly string[]) => string | null): RunTool =>
  async (process, _given, values) => {
    const refused = process.credentials.uid === 0 ? change(process, values) : 'Interactive authentication required.';
    if (refused === null) return 0;
    await process.stderr.write(`Failed to issue method call: ${refused}\n`);
    return 1;
  };

const setLocale = localeVerb((process, values) => {
  const settings = values.map((value) => (value.includes('=') ? value : `LANG=${value}`));
  for (const setting of settings) {
    const [name = '', locale = ''] = setting.split('=');
    if (!/^(LANG|LANGUAGE|LC_[A-Z]+)$/.test(name)) return 'Invalid Locale data.';
    if (!LOCALES.includes(locale.replace(/utf8$/i, 'UTF-8'))) return `Locale ${locale} not installed, refusing.`;
  }
  process.transact((world, machine) =>
    writeFile(machine, '/etc/locale.conf', `${settings.join('\n')}\n`, { time: world.epoch + world.now }),
  );
  return null;
});

const setKeymap = localeVerb((process, [map = '']) => {
  if (!KEYMAPS.includes(map)) return `Keymap ${map} is not installed.`;
  process.transact((world, machine) =>
    writeFile(machine, '/etc/vconsole.conf', `KEYMAP="${map}"\n`, { time: world.epoch + world.now }),
  );
  return null;
});

export const localeVerbs = verbTable<RunTool>({
  'status  Show the language and the keyboard': print(localeStatus),
  'set-locale LOCALE...  Set the language': setLocale,
  'list-locales  Show the languages that can be set': print(() => LOCALES.map((name) => `${name}\n`).join('')),
  'set-keymap MAP [MAP]  Set the keyboard': setKeymap,
  'list-keymaps  Show the keyboards that can be set': print(() => KEYMAPS.map((name) => `${name}\n`).join('')),
});

export const localectl = tool('Query or change system locale and keyboard settings.', localeVerbs);
