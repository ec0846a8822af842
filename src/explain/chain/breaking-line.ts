/** Where no cure is found, the history of the work may still lead to a line. */
import type { Effect } from '../../lab/effects';
import { isOfCluster } from '../../lab/effects/fact';
import type { Account, Quote } from '../card/blame';
import { NOTES } from '../card/notes';
import { causeAt } from '../cause';
import { assignmentsIn, hasValue } from '../edits/tokens';
import { reversed } from '../repair/fact-updates';
import { failureIn } from '../subject';
import { isWait } from '../work/line';
import { cameToRest, type PlayedLine } from '../work/replay';
import { type Inquiry, isInvariant } from './inquiry';
import { straysOf } from './provenance';
import { factText, lookFor } from './statements';

function causeBy(inquiry: Inquiry, quote: Quote, left: readonly Effect[]): Account {
  const [first, another] = left;
  const isWeakness = 'weaknesses' in inquiry.check && inquiry.check.weaknesses;
  const note = quote.evidence ? undefined : NOTES[isWeakness ? 'weakens' : 'harmful'];
  const account = causeAt(inquiry, quote, note, first && lookFor(inquiry.world, first));

  // Of several things that a line has left, nothing tells which one does the harm.
  const facts = first && !another ? { fact: factText([first]), wanted: [reversed(first)], isOnlyChange: true } : {};
  return { ...account, blames: account.blames.map((blame) => ({ ...blame, ...facts })) };
}

/** The line that made a setting which a finding quotes with its value. No other value has this finding. */
export function quotedSetting(inquiry: Inquiry, finding: string): Account | undefined {
  const isAbout = ({ subject }: Effect) => isOfCluster(subject) || hasValue(finding, subject);

  for (const played of inquiry.model.attempts.toReversed()) {
    if (inquiry.model.vouchesFor(played.line)) continue;

    for (const { text, name, value } of assignmentsIn(played.line.command)) {
      const isSet = (each: Effect) => each.key.endsWith(` ${name}`) && String(each.now) === value && isAbout(each);
      const made = hasValue(finding, text) ? straysOf(inquiry, played).find(isSet) : undefined;
      if (made) return causeBy(inquiry, { line: played.line, word: text, evidence: 'observed' }, [made]);
    }
  }
  return undefined;
}

/** If the check passed at the start, bisection finds a line at which it began to fail. That only makes it a suspect. */
export async function breakingLine(inquiry: Inquiry): Promise<Account | undefined> {
  const { work, check, beforeExperiment } = inquiry;
  const changes = work.played.filter(({ line, hasEffect }) => hasEffect && !isWait(line));
  const failsAfter = async (count: number) => {
    await beforeExperiment();
    return failureIn(check, await cameToRest(work.lab, changes[count - 1]?.after ?? work.start));
  };

  let good = 0;
  let bad = changes.length;
  if (bad === 0 || (await failsAfter(good)) || !(await failureIn(check, await work.end()))) return undefined;

  while (bad - good > 1) {
    // An earlier line may have led towards a breach too, which the student averted in time.
    const middle = isInvariant(inquiry) ? bad - 1 : Math.floor((good + bad) / 2);
    if (await failsAfter(middle)) bad = middle;
    else good = middle;
  }

  const played = changes[good] as PlayedLine;
  return causeBy(inquiry, { line: played.line }, isInvariant(inquiry) ? [] : straysOf(inquiry, played));
}
