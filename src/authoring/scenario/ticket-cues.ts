/** Tells whether a ticket asks for a demand that is otherwise only offered. */
import { COUNTS } from '../proposals/given';
import type { Demand, Scenario } from './model';

const FAILURES =
  /failed (resource )?action|fail(ure)? ?(count|record|histor)|clean ?up|clear\w* .*fail|(실패|장애|오류) ?(기록|이력|내역|횟수)/i;

const UNITS: readonly (readonly [RegExp, number])[] = [
  [/\b(\d+) ?(?:ms\b|milliseconds?|밀리초)/gi, 1],
  [/\btoken\D{0,20}(\d{3,})/gi, 1],
  [/\b(\d+) ?(?:s\b|secs?\b|seconds?|초)/gi, 1000],
  [/(?:timeout|interval)=(\d+)\b/gi, 1000],
  [/\b(\d+) ?(?:min\b|minutes?|분)/gi, 60_000],
];

const MINUTES = ['(?:a|one)', 'two', 'three', 'four', 'five'];

/** It limits an outage, and is no setting. */
const DEADLINE = /\bwithin \w+ ?\w*|\d+ ?(초|분) ?(안에|이내|내에)/gi;

function givesTime(ticket: string, millis: number): boolean {
  const text = ticket.replace(DEADLINE, '');
  const word = MINUTES[millis / 60_000 - 1];
  if (word && new RegExp(`\\b${word} minute`, 'i').test(text)) return true;

  return UNITS.some(([pattern, unit]) =>
    [...text.matchAll(pattern)].some(([, number]) => Number(number) * unit === millis),
  );
}

const givesCount = (text: string, count: number): boolean =>
  new RegExp(`\\b${count}(st|nd|rd|th)? ?(fail|time|crash|번|회)|threshold\\D{0,8}${count}\\b`, 'i').test(text) ||
  Boolean(COUNTS[count - 1]?.test(text));

export function hasCue(tickets: Scenario['tickets'], cue: Demand['cue']): boolean {
  if (cue === undefined) return false;

  const text = Object.values(tickets)
    .map((ticket) => `${ticket.title}\n${ticket.text}`)
    .join('\n');

  if (cue === 'failures') return FAILURES.test(text);
  return 'count' in cue ? givesCount(text, cue.count) : givesTime(text, cue.millis);
}
