/** Tells lines without times one by one. Two of them may lie days apart, so no cause, duration or state is inferred. */

import type { LogLine } from '../logs/parse';
import { statementIn } from '../logs/wordings';
import { abridged, lineSentence } from './line-sentences';
import { type Quote, shortened } from './loose-ends';
import { type Statement, statement } from './statement';

const TOLD_MAX = 60;

export function untimedAccount(lines: readonly LogLine[], quote: Quote): Statement[] {
  const brief = (text: string) => shortened(quote(text));
  const told = lines.flatMap((line) => {
    const stated = statementIn(line);
    return stated ? statement((words) => lineSentence(stated, line, words, brief) ?? '', [line]) : [];
  });
  return abridged(
    told.filter(({ text }) => text.en !== ''),
    TOLD_MAX,
  );
}
