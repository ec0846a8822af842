import type { Scenario } from './model';

const NUMBER_WORDS = [
  'one|once|first|a minute|한 ?번|첫',
  'two|twice|second (time|failure)|두 ?번',
  'three|third|세 ?번',
  'four|fourth|네 ?번',
  'five|fifth|다섯',
];

/** Whether a ticket has the number, other than in a name, an address or a count of nodes. */
export function givesNumber(tickets: Scenario['tickets'], number: number): boolean {
  const text = Object.values(tickets)
    .map((ticket) => `${ticket.title}\n${ticket.text}`)
    .join('\n');
  const words = NUMBER_WORDS[number - 1];

  if (text.match(/(?<![\w.])\d+(?!\.?\d)/g)?.includes(String(number))) return true;
  return words !== undefined && new RegExp(`(?<![a-z])(${words})(?![a-z]| nodes?)`, 'i').test(text);
}
