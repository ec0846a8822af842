/** What was different in the copy that passed. It is reported as seen, since other values may pass too. */
import { distinctBy } from '../analysis/review/rule';
import type { Effect } from '../lab/effects';
import { isOfCluster, resourceIn } from '../lab/effects/fact';
import { statementOf } from '../lab/effects/wording/statement';
import type { Translated } from '../text/translated';
import type { Edit } from './edits/edit';
import { CONTRAST } from './messages';
import { quoted } from './quotation';
import type { Line } from './work/line';

const CLAUSES_MAX = 2;

/** Whether a fact's key or a command may go with a password, which only the repair shows. */
export const isSecret = (text: string): boolean => /pass|secret|auth\b|identified by|community| -p ?[^\s/]/i.test(text);

/** `facts` have the copy's values. A file's text is left to the repair. */
export function factContrast(facts: readonly Effect[]): Translated[] {
  const clauseOf = ({ subject, key, now, was }: Effect) =>
    typeof now === 'string' && isSecret(key)
      ? CONTRAST[was.now ? 'otherSecret' : 'secret']
      : statementOf(key, now, resourceIn(subject));
  const told = distinctBy(
    facts.filter(({ key }) => !/^file .* content$/.test(key)),
    (fact) => clauseOf(fact).en,
  ).slice(0, CLAUSES_MAX);

  const isSpread = new Set(told.map(({ subject }) => subject)).size > 1;
  const clauses = told.map((fact) =>
    CONTRAST.clause(clauseOf(fact), isSpread && !isOfCluster(fact.subject) ? fact.subject : ''),
  );
  return clauses.length > 0 ? [CONTRAST.facts(clauses)] : [];
}

/** `corrected` took the place of `line` in the replay. */
export function lineContrast(line: Line, corrected: Line, word: Edit['word'], on: string): Translated {
  // A whole command is left to the repair, which ends a challenge.
  if (!word) return CONTRAST.changed(line, on);

  const from = quoted(word.from);
  const to = quoted(word.to);
  if (to === '') return CONTRAST.without(line, on, from);

  // Long words may differ only in the end that isn't quoted.
  if (to === from) return CONTRAST.changed(line, on, from);

  // A setting has its own name, but a bare word is known only by its command.
  if (isSecret(/^[\w.-]+[= ]/.test(to) ? to : corrected.command)) return CONTRAST.changed(line, on, from);
  return from === '' ? CONTRAST.added(line, on, to) : CONTRAST.word(line, on, from, to);
}
