import type { Language } from '../../text/translated';

/** Formats simulated time in UTC, to match the machines' journals. */
export function clockText(epoch: number, now: number): { date: string; time: string } {
  const text = new Date(epoch + now).toISOString();
  return { date: text.slice(0, 10), time: text.slice(11, 19) };
}

/** Formats a duration in minutes and seconds. */
export function durationText(ms: number, language: Language): string {
  const seconds = Math.round(ms / 1000);
  const minutes = Math.floor(seconds / 60);
  const rest = seconds % 60;
  if (minutes === 0) return language === 'ko' ? `${seconds}초` : `${seconds} s`;
  const units = language === 'ko' ? ['분', '초'] : [' min', ' s'];
  return rest === 0 ? `${minutes}${units[0]}` : `${minutes}${units[0]} ${rest}${units[1]}`;
}

/** Like `durationText`, but a duration under a minute keeps `digits` decimals. */
export function preciseDuration(ms: number, language: Language, digits = 1): string {
  if (ms >= 59_500) return durationText(ms, language);
  if (ms < 100 && digits > 0) return `${Math.round(ms)} ms`;
  return `${(Math.max(0, ms) / 1000).toFixed(digits)}${language === 'ko' ? '초' : ' s'}`;
}
