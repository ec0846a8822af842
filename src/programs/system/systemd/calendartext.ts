import { SHORT_WEEKDAYS } from '../../../machine/date-names';
import type { CalendarSpec, Span } from '../../../machine/systemd/calendar';

/** systemd counts from Monday. */
const dayName = (day: number): string => SHORT_WEEKDAYS[(day + 1) % 7] ?? '';
const SECOND_US = 1_000_000;

/** A calendar expression in full, as systemd writes it. */
export function calendarText(spec: CalendarSpec): string {
  const day = `${spec.fromEnd ? '~' : '-'}${part(spec.day, padded(2))}`;
  const date = `${part(spec.year, padded(4))}-${part(spec.month, padded(2))}${day}`;
  const time = `${part(spec.hour, padded(2))}:${part(spec.minute, padded(2))}:${seconds(spec.microsecond)}`;
  return [weekdays(spec.weekdays), date, time, spec.zone ?? ''].filter((word) => word !== '').join(' ');
}

const padded = (width: number) => (value: number) => String(value).padStart(width, '0');

function part(spans: Span[] | null, show: (value: number) => string, one = 1): string {
  if (spans === null) return '*';
  return spans
    .map(({ start, stop, repeat }) => {
      const range = stop === null ? '' : `..${show(stop)}`;
      const steps = repeat > 0 && (stop === null || repeat !== one);
      return `${show(start)}${range}${steps ? `/${showStep(repeat, one)}` : ''}`;
    })
    .join(',');
}

function showStep(repeat: number, one: number): string {
  const whole = Math.floor(repeat / one);
  return repeat % one === 0 ? String(whole) : `${whole}.${String(repeat % one).padStart(6, '0')}`;
}

function seconds(spans: Span[] | null): string {
  const [only] = spans ?? [];
  if (spans === null || (spans.length === 1 && only?.start === 0 && only.stop === null && only.repeat === SECOND_US)) {
    return '*';
  }
  const show = (value: number) => {
    const whole = String(Math.floor(value / SECOND_US)).padStart(2, '0');
    return value % SECOND_US === 0 ? whole : `${whole}.${String(value % SECOND_US).padStart(6, '0')}`;
  };
  return part(spans, show, SECOND_US);
}

/** `Mon,Wed..Fri`: three or more in a row are a range. */
function weekdays(bits: number | null): string {
  if (bits === null) return '';
  const words: string[] = [];
  for (let day = 0; day < 7; day++) {
    if ((bits & (1 << day)) === 0) continue;
    let last = day;
    while (last < 6 && (bits & (1 << (last + 1))) !== 0) last++;
    const first = dayName(day);
    if (last === day) words.push(first);
    else words.push(`${first}${last > day + 1 ? '..' : ','}${dayName(last)}`);
    day = last;
  }
  return words.join(',');
}
