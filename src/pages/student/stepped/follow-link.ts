import { isBegun, partNamed } from '../../../engine/steps/whereabouts';
import { act } from '../../shared/state/actions';
import { latestView } from '../../shared/state/session';
import { nameLearner } from '../classroom/learner';
import { ask } from './state';

/** A link to a part that isn't begun has opened the student's own machines instead, and now offers its checkpoint. */
export async function followPartLink(lab: string, student: string | null): Promise<void> {
  const { labs, labId, marks, hasWork } = latestView();
  const open = partNamed(labs, labId);

  // The link has named another learner, who hasn't come as far as the last one at this computer.
  if (student && open && !hasWork && !isBegun(open, marks)) {
    await act.openLab(open.of);
    await nameLearner(student);
  }

  const to = partNamed(labs, lab);
  if (to && lab !== latestView().labId) ask({ kind: 'catchUp', to });
}
