import { DateError, intervalSeconds, parseDuration } from '../../pacemaker/duration';

const UNITS: Readonly<Record<string, number>> = {
  ms: 0.001,
  msec: 0.001,
  '': 1,
  s: 1,
  sec: 1,
  m: 60,
  min: 60,
  h: 3600,
  hr: 3600,
};

/** The seconds in one of Pacemaker's durations: `90`, `90s`, `2min`, `PT1M30S`. Undefined for anything else. */
export function secondsOf(text: string): number | undefined {
  const [, count, unit = ''] = /^\s*(\d+)\s*([a-z]*)\s*$/.exec(text.toLowerCase()) ?? [];
  if (count !== undefined) return Object.hasOwn(UNITS, unit) ? Number(count) * (UNITS[unit] as number) : undefined;
  try {
    return text.startsWith('P') ? intervalSeconds(parseDuration(text)) : undefined;
  } catch (error) {
    if (!(error instanceof DateError)) throw error;
    return undefined;
  }
}
