/** A misconception's effect may be in a cluster that fails for another reason. Its text would then mislead. */
import { MISCONCEPTIONS_FILE } from '../../lab/format/files';
import type { Misconception } from '../../lab/misconceptions/read';
import { variedScript } from '../../lab/prover/requirements/attempt';
import type { Answer } from '../answer';
import type { Account } from '../card/blame';
import type { Foreseen } from '../card/misconception';
import type { Inquiry } from '../chain/inquiry';
import { failingLike, failureIn } from '../subject';
import { experiment } from '../work/experiment';
import { workOfScript } from '../work/script-work';

const linesIn = ({ blames }: Account) =>
  blames.flatMap(({ kind, quotes }) => (kind === 'line' ? quotes.map(({ line }) => line) : []));

/** Whether one of the author's attempts with this idea fails the check that the student's work fails. */
async function failsAlike({ attempts, line }: Misconception, inquiry: Inquiry): Promise<boolean> {
  const { work, check, standing, beforeExperiment } = inquiry;

  for (const attempt of attempts) {
    await beforeExperiment();
    const end = await experiment(undefined, async () => {
      const { steps } = variedScript(attempt, work.lab, { file: MISCONCEPTIONS_FILE, line });
      return (await work.with(workOfScript(work.start, steps).lines))?.end();
    });
    if (!end) continue;

    for (const each of failingLike(check, standing)) if (await failureIn(each, end)) return true;
  }
  return false;
}

/** A shortcut stands in for a step, so adding that step passes the check and leaves the shortcut. */
function mayBeShortcut({ cause }: Foreseen, answer: Answer, { subject }: Inquiry): boolean {
  const lines = linesIn(cause);
  return 'goal' in subject && lines.length > 0 && linesIn(answer.cause).every((line) => lines.includes(line));
}

/** Of the ideas whose effects the work has, the one that is behind this failure. `answer` is the search's. */
export async function ideaBehind(
  foreseen: readonly Foreseen[],
  answer: Answer | null,
  inquiry: Inquiry,
): Promise<Foreseen | undefined> {
  // A text about a missing step assumes that the student has done nothing else in its place.
  const typed = foreseen.filter(({ cause }) => linesIn(cause).length > 0);
  const ideas = typed.length > 0 ? typed : foreseen;

  const cure = answer && answer.cured !== inquiry.graded ? answer : undefined;
  const ended = cure && ideas.find(({ idea }) => !idea.isIn(cure.cured));
  if (ended) return ended;

  for (const each of ideas) {
    if (cure?.check === inquiry.check && !mayBeShortcut(each, cure, inquiry)) continue;

    // A trial is one check, and the lab's proof has played the attempts against it.
    if ('trial' in inquiry.subject || (await failsAlike(each.idea, inquiry))) return each;
  }
  return undefined;
}
