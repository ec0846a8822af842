import { activitiesOf } from '../../../../course/syllabus/model';
import { awaitsGrading } from '../../../../lab/grading/display';
import { rankOf } from '../../../../lab/grading/score';
import { showError } from '../../../shared/state/actions';
import { useSession } from '../../../shared/state/session';
import { isChecking } from '../../../student/lab/goal-state';
import { useOpening } from '../../../student/portfolio/opening';
import { askPortfolio } from '../../../student/portfolio/work';
import { storedSyllabus } from '../../../student/syllabus/state';
import { askClass } from '../ask';
import { nameLearner } from '../learner';
import { type Membership, useLive } from './membership';
import { enqueue } from './outbox';

/** The rank of each student's best result for each lab, since the page was loaded. */
const best = new Map<string, number>();

/** Puts a result into the outbox whenever the score in a lab rises. */
export function handInAutomatically(): void {
  let seen = '';
  const look = () => {
    const { member } = useLive.getState();
    const {
      view: { lab, hasWork },
      entering,
    } = useSession.getState();
    if (!member || !lab || entering || lab.withheld || isChecking(lab) || awaitsGrading(lab)) return;
    if (!hasWork && !lab.isOver) return;
    const goals = lab.verdicts.map(({ verdict, credit }) => verdict === 'met' || credit || 0);
    const standing = `${member.id} ${lab.id} ${goals} ${lab.exam?.faults.map(({ verdict }) => verdict)}`;
    if (standing === seen) return;
    seen = standing;
    handIn(member, lab).catch(showError);
  };
  useSession.subscribe(look);
  useLive.subscribe(look);
  look();
  useOpening.subscribe(({ opening }) => {
    const { member } = useLive.getState();
    if (member && opening?.step === 'merged') handInKept(member).catch(showError);
  });
}

/** Whether the course has this own lab or drill set. */
async function isAssigned(lab: string): Promise<boolean> {
  const course = await storedSyllabus();
  return course !== null && activitiesOf(course).some(({ id }) => lab.startsWith(`${id}@`));
}

/** A work file brings results of labs that the student may never open again. */
async function handInKept({ id, name }: Membership): Promise<void> {
  for (const { lab, text, rank } of await askPortfolio('results', { name, sender: id })) {
    const isBuiltIn = !lab.includes('@');
    if (isBuiltIn || (await isAssigned(lab))) await enqueueIfBetter(id, lab, text, rank);
  }
}

async function handIn({ id, name }: Membership, lab: { id: string; isDrill?: boolean }): Promise<void> {
  // Nobody else has the lab of a drill that the student drew for practice.
  if (lab.isDrill && !(await isAssigned(lab.id))) return;
  const result = await askClass('ownResult', name, id);
  // The lab holds what another student left on this computer, and nothing done in it would count.
  if (!result && useSession.getState().view.labId === lab.id) return nameLearner(name);
  if (!result || result.refused) return;
  await enqueueIfBetter(id, result.lab, result.file, rankOf(result.score));
}

async function enqueueIfBetter(sender: string, lab: string, text: string, rank: number): Promise<void> {
  const key = `${sender} ${lab}`;
  if (rank <= (best.get(key) ?? -1)) return;
  best.set(key, rank);
  await enqueue({ sender, text, rank });
}
