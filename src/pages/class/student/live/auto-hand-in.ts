import { activitiesOf } from '../../../../course/syllabus/model';
import { entryOf } from '../../../../kernel/records';
import { awaitsGrading } from '../../../../lab/grading/display';
import { rankOf } from '../../../../lab/grading/score';
import { showError } from '../../../shared/state/actions';
import { useSession } from '../../../shared/state/session';
import { isChecking } from '../../../student/lab/goal-state';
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
      view: { lab, undo, marks },
      entering,
    } = useSession.getState();
    if (!member || !lab || entering || lab.withheld || isChecking(lab) || awaitsGrading(lab)) return;
    // Nothing was done in the lab. Work from another computer has no undo steps.
    if (!undo && !lab.isOver && !entryOf(marks, lab.id)?.met) return;
    const goals = lab.verdicts.map(({ verdict, credit }) => verdict === 'met' || credit || 0);
    const standing = `${member.id} ${lab.id} ${goals} ${lab.exam?.faults.map(({ verdict }) => verdict)}`;
    if (standing === seen) return;
    seen = standing;
    handIn(member, lab).catch(showError);
  };
  useSession.subscribe(look);
  useLive.subscribe(look);
  look();
}

async function handIn({ id, name }: Membership, lab: { id: string; isDrill?: boolean }): Promise<void> {
  const course = await storedSyllabus();
  const isAssigned = course && activitiesOf(course).some((activity) => lab.id.startsWith(`${activity.id}@`));
  // Nobody else has the lab of a drill that the student drew for practice.
  if (lab.isDrill && !isAssigned) return;
  const result = await askClass('ownResult', name, id);
  // The lab holds what another student left on this computer, and nothing done in it would count.
  if (!result && useSession.getState().view.labId === lab.id) return nameLearner(name);
  if (!result || result.refused) return;
  const [key, rank] = [`${id} ${result.lab}`, rankOf(result.score)];
  if (rank <= (best.get(key) ?? -1)) return;
  best.set(key, rank);
  await enqueue({ sender: id, text: result.file, rank });
}
