import { DAY, HOUR, MINUTE, MONTH, SECOND, WEEK } from '../../../machine/duration';
import type { Process } from '../../../shell/process';
import { counted } from '../../kit/text';
import { formatDate } from '../coreutils/dates';

/** Unix ms of a simulated moment. */
export function unixTime(process: Process, time: number): number {
  return process.world.epoch + time;
}

/** `Sun 2026-11-22 11:41:11 UTC` of a Unix time. */
export function timestamp(process: Process, unixMs: number): string {
  return formatDate(process, unixMs, '%a %Y-%m-%d %H:%M:%S %Z');
}

/** systemd's rough ages: `762ms ago`, `45s ago`, `2min 53s ago`, `5min ago`, `1 day 3h ago`. */
export function age(ms: number): string {
  return `${roughSpan(ms)} ago`;
}

function roughSpan(ms: number): string {
  const whole = (unit: number) => Math.floor(ms / unit);
  if (ms >= MONTH) return `${counted(whole(MONTH), 'month')} ${counted(Math.floor((ms % MONTH) / DAY), 'day')}`;
  if (ms >= WEEK) return `${counted(whole(WEEK), 'week')} ${counted(Math.floor((ms % WEEK) / DAY), 'day')}`;
  if (ms >= 2 * DAY) return counted(whole(DAY), 'day');
  if (ms >= 25 * HOUR) return `1 day ${Math.floor((ms - DAY) / HOUR)}h`;
  if (ms >= 6 * HOUR) return `${whole(HOUR)}h`;
  if (ms >= HOUR) return `${whole(HOUR)}h ${Math.floor((ms % HOUR) / MINUTE)}min`;
  if (ms >= 5 * MINUTE) return `${whole(MINUTE)}min`;
  if (ms >= MINUTE) return `${whole(MINUTE)}min ${Math.floor((ms % MINUTE) / SECOND)}s`;
  if (ms >= SECOND) return `${whole(SECOND)}s`;
  return `${Math.max(0, Math.floor(ms))}ms`;
}

/** What is left until a moment: `7min left`. */
export function left(ms: number): string {
  return `${roughSpan(ms)} left`;
}

/** `1min 30s`; null is no limit. */
export function timespan(ms: number | null): string {
  if (ms === null || !Number.isFinite(ms)) return 'infinity';
  const parts = { h: ms / 3_600_000, min: (ms / 60_000) % 60, s: (ms / 1000) % 60, ms: ms % 1000 };
  const shown = Object.entries(parts).filter(([, count]) => count >= 1);
  return shown.map(([unit, count]) => `${Math.floor(count)}${unit}`).join(' ') || '0';
}

/** Colours that systemd's tools use on a terminal. */
export const ansi = {
  green: '\u001b[0;1;32m',
  red: '\u001b[0;1;31m',
  yellow: '\u001b[0;1;38;5;185m',
  grey: '\u001b[0;38;5;245m',
  bold: '\u001b[0;1;39m',
  off: '\u001b[0m',
} as const;

/** Wraps a text in a colour on a terminal. */
export function colour(process: Process, code: string, text: string): string {
  return process.stdout.isTerminal ? `${code}${text}${ansi.off}` : text;
}

/** A hyperlink on a terminal. */
export function hyperlink(process: Process, url: string, text: string): string {
  return process.stdout.isTerminal ? `\u001b]8;;${url}\u0007${text}\u001b]8;;\u0007` : text;
}
