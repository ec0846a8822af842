/** One mistake can hide the next, as a wrong device hides a wrong type. So each fix is followed by a new diagnosis. */
import { asHandedIn } from '../../lab/grading/after-actions';
import { directDiagnosisOf } from '../observation';
import { type Step, typeLines } from '../repair/typing';
import { failureIn, meets } from '../subject';
import { cameToRest } from '../work/replay';
import { linesOf } from './comparisons';
import { type Cure, cureAmong } from './cure';
import type { Inquiry } from './inquiry';

const FIXES_MAX = 3;

async function successiveFixes({ work: { lab }, check, graded, beforeExperiment }: Inquiry): Promise<Step[]> {
  const steps: Step[] = [];
  let world = graded;

  while (steps.length < FIXES_MAX) {
    const failure = await failureIn(check, world);
    const fix = failure && (await directDiagnosisOf(failure, world)).find((cause) => cause.fix)?.fix;
    if (!fix) break;

    await beforeExperiment();
    const step = linesOf(fix, world);
    const last = (await typeLines(lab, await asHandedIn(world), step)).at(-1);
    if (!last) break;

    steps.push(step);
    world = await cameToRest(lab, last.world);
  }
  return steps;
}

/** A diagnosis knows nothing of the task, so its cure must meet the required goals up to the one in question. */
export async function cureByDiagnosis(inquiry: Inquiry): Promise<Cure | null> {
  const { subject, work } = inquiry;
  const steps = await successiveFixes(inquiry);
  // A single fix is among the comparisons, which have failed.
  const cure = steps.length > 1 ? await cureAmong(inquiry, steps) : null;
  if (!cure) return null;

  const { goals } = work.lab;
  const due = 'goal' in subject ? goals.slice(0, goals.indexOf(subject.goal) + 1) : goals;
  for (const goal of due.filter(({ level, question }) => level === 'required' && !question))
    if (!(await meets(goal, cure.world, false))) return null;
  return cure;
}
