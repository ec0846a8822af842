import { entryOf } from '../../../kernel/records';
import { notSimulated } from '../../../kernel/support';
import { isSynchronized } from '../../../machine/daemons';
import { profileOf } from '../../../machine/distribution/profile';
import { enablementOf } from '../../../machine/enablement';
import { lookup, makeSymlink, readFileIfThere, removeFileIfThere, writeFile } from '../../../machine/files';
import { findUnitFile } from '../../../machine/unitload';
import { disableUnit, enableUnit, isActive, requestJob } from '../../../machine/units';
import type { Process } from '../../../shell/process';
import { failWith } from '../../kit/errors';
import { type Labelled, labels } from '../../kit/labels';
import type { ParsedArgs } from '../../kit/options';
import { warn } from '../../kit/program';
import { verbTable } from '../../kit/verbs';
import { formatDate, timeZone } from '../coreutils/dates';
import { timestamp, unixTime } from './format';
import { print, type RunTool, tool } from './tool';
import { timeZones } from './zones';

function ntpActive(process: Process): boolean {
  return isActive(process.machine, profileOf(process.machine).chrony.unit);
}

function hasNtp(process: Process): boolean {
  return findUnitFile(process.machine, profileOf(process.machine).chrony.unit).kind === 'file';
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
  return failWith(process, `Failed to set ${entryOf(TIME_SETTINGS, verb)}: Interactive authentication required.`);
};

const noTimesync: RunTool = (process) =>
  failWith(
    process,
    'Failed to query server: The name org.freedesktop.timesync1 was not provided by any .service files',
  );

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

export const timedatectl = tool('Shows or sets the clock, its time zone, and whether NTP keeps it right.', timeVerbs);

async function changeTime(process: Process, verb: string, value: string): Promise<number> {
  if (verb === 'set-timezone') {
    if (!timeZones.includes(value))
      return failWith(process, `Failed to set time zone: Invalid or not installed time zone '${value}'`);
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
    if (!on && !/^(0|no|false|off|n)$/i.test(value)) return failWith(process, `Failed to parse boolean: ${value}`);
    if (!hasNtp(process)) return failWith(process, 'Failed to set ntp: NTP not supported');
    const unit = profileOf(process.machine).chrony.unit;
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
    if (!/^(0|1|yes|no|true|false|on|off)$/i.test(value))
      return failWith(process, `Failed to parse local RTC setting '${value}': Invalid argument`);
    const local = /^(1|yes|true|on)$/i.test(value);
    process.transact((world, machine) => {
      const time = world.epoch + world.now;
      if (local) writeFile(machine, '/etc/adjtime', '0.0 0 0.0\n0\nLOCAL\n', { time });
      else removeFileIfThere(machine, '/etc/adjtime', time);
    });
    return 0;
  }
  if (verb === 'set-time' && ntpActive(process))
    return failWith(process, 'Failed to set time: Automatic time synchronization is enabled');
  await warn(process, notSimulated('setting the clock'));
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

async function showTime(process: Process, parsed: ParsedArgs): Promise<number> {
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
          (ntpActive(process) || enablementOf(process.machine, profileOf(process.machine).chrony.unit) === 'enabled'),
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
