import { memoize } from '../kernel/memoize';
import type { Machine } from '../world/machine';
import { peekInode } from './files';
import { strftime } from './strftime';

/** How far the machine's clock is ahead of UTC, in ms. */
export function zoneOffset(machine: Machine, time: number): number {
  const link = peekInode(machine, '/etc/localtime', { follow: false });
  const zone = link?.kind === 'symlink' ? link.target.replace(/^.*zoneinfo\//, '') : 'UTC';
  return zone === 'UTC' ? 0 : offsetOf(zone, time);
}

/** Formats a time as a log's timestamp such as `Nov 22 11:10:40`, in the machine's time zone. */
export function localStamp(machine: Machine, time: number): string {
  return stampOf(Math.floor((time + zoneOffset(machine, time)) / 1000));
}

/** Like `localStamp`, but rsyslog pads the day with a space. */
export const syslogStamp = (machine: Machine, time: number): string =>
  localStamp(machine, time).replace(/ 0(?=\d )/, '  ');

const stampOf = memoize((seconds: number) => strftime('%b %d %T', seconds * 1000), 1000);

/** Cached per time zone: constructing a formatter dominates logging time. */
const formats = new Map<string, Intl.DateTimeFormat>();

/** How far a zone is ahead of UTC, in ms; an unknown zone counts as UTC. */
function offsetOf(zone: string, time: number): number {
  try {
    const format =
      formats.get(zone) ?? new Intl.DateTimeFormat('en-US', { timeZone: zone, timeZoneName: 'longOffset' });
    formats.set(zone, format);
    const name = format.formatToParts(new Date(time)).find((part) => part.type === 'timeZoneName')?.value ?? '';
    const [, sign, hours = '0', minutes = '0'] = /([+-])(\d+):(\d+)/.exec(name) ?? [];
    return (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * 60_000;
  } catch (error) {
    if (error instanceof RangeError) return 0;
    throw error;
  }
}
