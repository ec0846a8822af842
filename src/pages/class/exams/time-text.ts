import type { Sitting } from '../../../classroom/sittings/sitting';

export function timeLeftText({ deadline }: Sitting, now: number): string {
  const seconds = Math.ceil((deadline - now) / 1000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

/** The value of a `datetime-local` field. */
export const fieldTime = (time?: number): string =>
  time === undefined ? '' : new Date(time).toLocaleString('sv').slice(0, 16).replace(' ', 'T');
