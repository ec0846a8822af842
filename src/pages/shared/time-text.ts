import type { Language } from '../../text/translated';
import { timeMessages } from './time-messages';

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
  const units = timeMessages[language];
  if (minutes === 0) return `${seconds}${units.seconds}`;
  return rest === 0 ? `${minutes}${units.minutes}` : `${minutes}${units.minutes} ${rest}${units.seconds}`;
}

/** Like `durationText`, but a duration under a minute keeps `digits` decimals. */
export function preciseDuration(ms: number, language: Language, digits = 1): string {
  if (ms >= 59_500) return durationText(ms, language);
  if (ms < 100 && digits > 0) return `${Math.round(ms)} ms`;
  return `${(Math.max(0, ms) / 1000).toFixed(digits)}${timeMessages[language].seconds}`;
}
