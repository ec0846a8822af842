/** What well-known messages mean, and what to check. No sentence quotes its line, so all may be passed on. */

import { COMMAND } from '../../logs/fatal';
import type { LogLine } from '../../logs/parse';
import { type Statement, statement } from '../statement';
import { corosyncMeanings } from './corosync-messages';
import { fencingMeanings } from './fencing-messages';
import { pacemakerMeanings } from './pacemaker-messages';
import { serverMeanings } from './server-messages';

interface Meaning {
  readonly pattern: RegExp;
  /** Just after such a line on its node, the message is only a consequence, and its advice would mislead. */
  readonly unlessAfter?: RegExp;
  readonly en: string;
  readonly ko: string;
}

const MEANINGS: readonly Meaning[] = [...corosyncMeanings, ...fencingMeanings, ...pacemakerMeanings, ...serverMeanings];
const TOLD_MAX = 4;
const JUST_AFTER_MS = 5_000;

function meaningOf(line: LogLine, lines: readonly LogLine[]): Meaning | undefined {
  const message = line.text.replace(COMMAND, '');
  const meaning = MEANINGS.find(({ pattern }) => pattern.test(message));
  const isCause = ({ text, node, time }: LogLine) =>
    meaning?.unlessAfter?.test(text) && node === line.node && (Number.isNaN(time) || line.time - time <= JUST_AFTER_MS);
  return lines.slice(0, lines.indexOf(line)).some(isCause) ? undefined : meaning;
}

export const meaningsOf = (lines: readonly LogLine[]): Statement[] =>
  [...Map.groupBy(lines, (line) => meaningOf(line, lines))]
    .flatMap(([meaning, same]) => (meaning ? statement(({ language }) => meaning[language], same) : []))
    .slice(0, TOLD_MAX);
