import type { Account } from '../card/blame';
import { NOTES } from '../card/notes';
import { causeAt } from '../cause';
import { failureIn } from '../subject';
import { isWait } from '../work/line';
import { cameToRest } from '../work/replay';
import { type Inquiry, isInvariant } from './inquiry';

/** Damage may have no cure. If the check passed at the start, bisection still finds a line at which it began to fail. */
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

  const line = changes[good]?.line;
  return line && causeAt(inquiry, { line }, NOTES.heldUntil);
}
