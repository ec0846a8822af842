/** Tells lines without times one by one. Two of them may lie days apart, so no cause, duration or state is inferred. */

import type { LogLine } from '../logs/parse';
import { statementIn } from '../logs/wordings';
import { abridged, lineSentence } from './line-sentences';
import { type Quote, shortened } from './loose-ends';
import { CITATIONS_MAX, type Statement, statement } from './statement';

const TOLD_MAX = 60;

/** Only neighbours are joined, since the order is all that these lines show. */
function withoutRepeats(told: readonly Statement[]): Statement[] {
  const joined: Statement[] = [];
  for (const each of told) {
    const last = joined.at(-1);
    if (last?.text.en === each.text.en)
      joined[joined.length - 1] = { ...last, sources: [...last.sources, ...each.sources].slice(0, CITATIONS_MAX) };
    else joined.push(each);
  }
  return joined;
}

export function untimedAccount(lines: readonly LogLine[], quote: Quote): Statement[] {
  const brief = (text: string) => shortened(quote(text));
  const told = lines.flatMap((line) => {
    const stated = statementIn(line);
    return stated ? statement((words) => lineSentence(stated, line, words, brief) ?? '', [line]) : [];
  });
  return abridged(withoutRepeats(told.filter(({ text }) => text.en !== '')), TOLD_MAX);
}
