/** Ties a lab's text to its checks: an attempt that overlooks a quoted sentence must fail the goal or trial that is named. */
import { MistakeError } from '../../../text/mistake';
import type { Translated } from '../../../text/translated';
import type { World } from '../../../world/world';
import { REQUIREMENTS_FILE } from '../../format/files';
import type { Lab, Script, Trial } from '../../format/model';
import { problemIn } from '../../format/problem';
import { grade, unmetRequiredGoals } from '../../grading/goals';
import { runTrial } from '../../grading/trial';
import { type Finding, findingOf } from '../finding';
import { attemptOf } from './attempt';
import { REQUIREMENTS } from './messages';
import type { Requirement } from './read';

/** Why the goal or trial `id` refuses a world; undefined if it doesn't. Throws MistakeError. */
async function refusalBy(id: string, lab: Lab, world: World): Promise<Translated | undefined> {
  const goals = lab.goals.filter((goal) => goal.id === id);
  if (goals.length > 0) return (await grade({ ...lab, goals }, world)).find(({ verdict }) => verdict !== 'met')?.reason;

  // Unfinished work fails most trials, whatever they check.
  const [unmet] = unmetRequiredGoals(lab, await grade(lab, world));
  if (unmet) throw new MistakeError(REQUIREMENTS.neverTried(id, unmet.goal));

  const { verdict, detail } = await runTrial(lab.exam.find((trial) => trial.id === id) as Trial, world);
  return verdict === 'passed' ? undefined : detail;
}

/** `endOf` plays a script and lets its world settle. */
export async function proveRequirement(
  requirement: Requirement,
  lab: Lab,
  endOf: (attempt: Script) => Promise<World>,
): Promise<Finding> {
  const { says, fails, line } = requirement;
  const title = { ko: `"${says}" 조건을 어기면 알아챕니다`, en: `overlooking "${says}" is noticed` };

  try {
    const reason = await refusalBy(fails, lab, await endOf(attemptOf(requirement, lab)));
    if (!reason) throw new MistakeError(REQUIREMENTS.unnoticed(fails, says));

    return findingOf('requirement', title, [], { detail: `by ${fails}: ${reason.en}`, goals: [fails] });
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return findingOf('requirement', title, [problemIn(REQUIREMENTS_FILE, error.mistake, line)]);
  }
}
