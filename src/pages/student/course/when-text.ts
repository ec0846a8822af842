import { useSettings } from '../../shared/state/settings';

/** Formats a due date relative to now: "in 10 minutes", "3일 후". */
export function whenText(due: number): string {
  const format = new Intl.RelativeTimeFormat(useSettings.getState().language);
  const minutes = Math.max(1, Math.round((due - Date.now()) / 60_000));
  const hours = Math.round(minutes / 60);
  if (minutes < 60) return format.format(minutes, 'minute');
  return hours < 24 ? format.format(hours, 'hour') : format.format(Math.round(hours / 24), 'day');
}
