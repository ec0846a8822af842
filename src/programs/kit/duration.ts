import { DAY, HOUR, MINUTE, MONTH, SECOND, WEEK, YEAR } from '../../machine/duration';
import type { QuantityDialect } from '../../machine/quantity';
import { counted, twoDigits } from './text';

/** OpenSSH's time format: `90`, `1h30m`. */
export const opensshTime: QuantityDialect = {
  units: { '': SECOND, s: SECOND, m: MINUTE, h: HOUR, d: DAY, w: WEEK },
  anyCase: true,
  sum: true,
};

const SPANS = [
  [YEAR, 'y'],
  [MONTH, 'month'],
  [WEEK, 'w'],
  [DAY, 'd'],
  [HOUR, 'h'],
  [MINUTE, 'min'],
  [SECOND, 's'],
  [1, 'ms'],
] as const;

/** Formats a duration as systemd does: `171ms`, `1.274s`, `5min 3.120s`. */
export function formatSpan(ms: number): string {
  const parts: string[] = [];
  let rest = Math.max(0, Math.floor(ms));
  for (const [unit, name] of SPANS) {
    if (rest < unit) continue;
    const broken = unit === SECOND && rest % SECOND > 0;
    parts.push(broken ? `${(rest / SECOND).toFixed(3)}s` : `${Math.floor(rest / unit)}${name}`);
    rest = broken ? 0 : rest % unit;
  }
  return parts.join(' ') || '0';
}

/** Formats an uptime as uptime, w and top do: `12 min`, ` 3:05`, `2 days,  3:05`. */
export function formatUptime(ms: number): string {
  const days = Math.floor(ms / DAY);
  const hours = Math.floor((ms % DAY) / HOUR);
  const minutes = Math.floor((ms % HOUR) / MINUTE);
  const time = hours > 0 ? `${String(hours).padStart(2)}:${twoDigits(minutes)}` : `${minutes} min`;
  return `${days > 0 ? `${counted(days, 'day')}, ` : ''}${time}`;
}
