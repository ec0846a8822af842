/** Tells whether a ticket asks for a demand that is otherwise only offered. */
import type { Demand, Scenario } from './model';

const NUMBER_WORDS = [
  'one|once|first|a minute|한 ?번|첫',
  'two|twice|second (time|failure)|두 ?번',
  'three|third|세 ?번',
  'four|fourth|네 ?번',
  'five|fifth|다섯',
];

const FAILURES =
  /failed (resource )?action|fail(ure)? ?(count|record|histor)|clean ?up|clear\w* .*fail|(실패|장애|오류) ?(기록|이력|내역|횟수)/i;

/** Other than in a name, an address or a count of nodes. */
function hasNumber(text: string, number: number): boolean {
  if (text.match(/(?<![\w.])\d+(?!\.?\d)/g)?.includes(String(number))) return true;

  const words = NUMBER_WORDS[number - 1];
  return words !== undefined && new RegExp(`(?<![a-z])(${words})(?![a-z]| nodes?)`, 'i').test(text);
}

export function hasCue(tickets: Scenario['tickets'], cue: Demand['cue'] = []): boolean {
  const text = Object.values(tickets)
    .map((ticket) => `${ticket.title}\n${ticket.text}`)
    .join('\n');

  return cue === 'failures' ? FAILURES.test(text) : cue.some((number) => hasNumber(text, number));
}
