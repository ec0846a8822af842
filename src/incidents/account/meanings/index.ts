/** What well-known messages mean, and what to check. No sentence quotes its line, so all may be passed on. */

import { groupBy } from '../../../kernel/group';
import type { LogLine } from '../../logs/parse';
import { type Statement, statement } from '../statement';
import { corosyncMeanings } from './corosync-messages';
import { fencingMeanings } from './fencing-messages';
import { pacemakerMeanings } from './pacemaker-messages';

const MEANINGS = [...corosyncMeanings, ...fencingMeanings, ...pacemakerMeanings];
const TOLD_MAX = 4;

const meaningOf = ({ text }: LogLine) => MEANINGS.find(({ pattern }) => pattern.test(text));

export const meaningsOf = (lines: readonly LogLine[]): Statement[] =>
  [...groupBy(lines, meaningOf)]
    .flatMap(([meaning, same]) => (meaning ? statement(({ language }) => meaning[language], same) : []))
    .slice(0, TOLD_MAX);
