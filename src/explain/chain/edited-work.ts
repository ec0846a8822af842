import { withoutOtherFaults } from '../other-faults';
import { waitSteps } from '../repair/towards';
import { lineOn, typeLines } from '../repair/typing';
import { failureIn, losesCheck, standingOf } from '../subject';
import type { Line } from '../work/line';
import { cameToRest } from '../work/replay';
import type { Inquiry } from './inquiry';

/** Whether the check passes in a replay of `edited`, followed by `later`. Throws MistakeError if that can't be played. */
export async function passesAsEdited(
  inquiry: Inquiry,
  edited: readonly Line[],
  later: readonly Line[],
): Promise<boolean> {
  const { work, subject, check, standing, earlierRepairs } = inquiry;
  const { lab, lines } = work;

  await inquiry.beforeExperiment();
  // An edit that makes its line fail may help too, but not for the reason given.
  const replay = await work.with(
    edited,
    ({ line, status, hasEffect }) => status !== 0 && !hasEffect && !lines.includes(line),
  );
  if (!replay) return false;

  const end = replay.before(edited.length);
  const start = 'goal' in subject ? await withoutOtherFaults(lab, subject.goal.id, end) : end;
  const repairs = earlierRepairs.map(({ machine, text }) => lineOn(machine, text));
  const steps = [...repairs, ...later];
  const repaired = (await typeLines(lab, start, steps)).at(-1)?.world ?? start;
  const rested = await cameToRest(lab, repaired);

  const waited = (await typeLines(lab, repaired, waitSteps(rested).flat())).at(-1)?.world;
  const world = waited ? await cameToRest(lab, waited) : rested;

  return !(await failureIn(check, world)) && !losesCheck(standing, await standingOf(subject, world, false));
}
