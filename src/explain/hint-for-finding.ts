/** Several of a goal's hints may fit. The author's order decides, unless the first is about something else than the finding. */
import type { HintLadder } from '../lab/format/model';
import { type Advice, fits, tried } from '../lab/grading/advice';
import { commandOf, succeeds } from '../lab/grading/hint-command';
import type { World } from '../world/world';
import type { Inquiry } from './inquiry';
import { failureIn, keepsChecks } from './subject';
import { namesIn } from './words/tokens';

/** Each costs a fork and the failing check. */
const RIVALS_MAX = 2;

/** Only a finding of the review, or one about another machine, shows that the order of the steps doesn't matter. */
export async function hintForFinding(advice: Advice, inquiry: Inquiry, world: World): Promise<Advice> {
  const { work, subject, check, failure } = inquiry;
  const { lab } = work;
  const { ladder: first, command } = advice;
  if (!first?.when || !command || !('goal' in subject) || first.goal !== subject.goal.id) return advice;

  const machinesIn = (text = '') => lab.machines.filter((name) => namesIn(text).includes(name));
  const named = machinesIn(failure.reason.en);
  const isPerMachine = (one: HintLadder) =>
    lab.hints.some((other) => other !== one && other.at === one.at && other.goal === one.goal);
  const isElsewhere = isPerMachine(first) && named.length > 0 && !named.includes(command.machine);
  if (!failure.rule && !isElsewhere) return advice;

  const rivals = lab.hints
    .filter((hint) => hint !== first && hint.goal === first.goal && hint.when && fits(hint, world))
    .filter((hint) => failure.rule || (isPerMachine(hint) && named.includes(hint.command?.machine ?? '')))
    .slice(0, RIVALS_MAX);
  if (rivals.length === 0) return advice;

  for (const ladder of [first, ...rivals]) {
    const step = await commandOf(ladder, world);
    const after = step && (await tried(lab, world, step));
    if (!step || !after) continue;

    const left = await failureIn(check, after);
    const others = machinesIn(left?.reason.en);
    const hasMovedOn = isElsewhere && others.length > 0 && !others.some((name) => named.includes(name));
    if (left && !hasMovedOn) continue;
    if (ladder === first) return advice;
    if ((await succeeds(world, step)) && (await keepsChecks(lab, world, after)))
      return { ...ladder, ladder, command: step };
  }
  return advice;
}
