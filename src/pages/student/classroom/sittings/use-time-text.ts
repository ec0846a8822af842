import { useSettings } from '../../../shared/state/settings';

/** Names the time zone, because a classroom's computer may be set to the wrong one. */
export function useTimeText(): (time: number) => string {
  const language = useSettings((settings) => settings.language);
  return new Intl.DateTimeFormat(language, {
    month: 'short',
    day: 'numeric',
    hour: 'numeric',
    minute: '2-digit',
    timeZoneName: 'short',
  }).format;
}
