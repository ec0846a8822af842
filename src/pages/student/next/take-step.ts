import { entryOf } from '../../../kernel/records';
import { chooseMode } from '../../shared/state/lab-modes';
import { latestView } from '../../shared/state/session';
import { useName } from '../classroom/name';
import { recordStep } from '../course/progress';
import { navigate } from '../pages';
import { useSyllabus } from '../syllabus/state';
import type { Target } from './step';

export async function takeStep(target: Target, isAfterResult: boolean): Promise<void> {
  if (target.kind === 'questions') return navigate('#session');

  if (target.kind === 'activity') {
    const { syllabus } = useSyllabus.getState();
    // A class's work is kept under a name, which the home page asks for.
    if (!syllabus || !useName.getState().name.trim()) return navigate('#home');

    return (await import('../syllabus/open-activity')).openActivity(target.activity, syllabus);
  }

  const { marks, labId } = latestView();
  const followsChallenge = isAfterResult && entryOf(marks, labId ?? '')?.attempt === 'challenge';
  if (target.kind === 'lab' && !target.isStarted && followsChallenge) chooseMode(target.lab.id, 'challenge');

  const { openItem } = await import('../path/open-item');
  await openItem(target);
  if ('choices' in target) recordStep(target.key);
}
