import { isBehind } from '../../../engine/exam/settling';
import type { ExamResult } from '../../../engine/ports';
import { showError } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { type Session, sessionActions, useSession } from '../../shared/state/session';
import { useChosenTile } from '../result/test/chosen-tile';
import { isScoreKnown, standingVerdicts } from './goal-state';
import { closePane } from './pane/open-pane';

/** Tells the running exam from a cancelled one, whose answer may still arrive. */
let examNumber = 0;

function isDue({ settled }: ExamResult, { lab, clock, playback }: Session['view']): boolean {
  // A change leaves nothing to wait for, and finished work is graded in a copy.
  if (!lab || lab.isExamOutdated || lab.isOver) return true;
  if (!isScoreKnown(lab)) return false;

  // A replay shows its own time.
  return !settled || !isBehind(settled, standingVerdicts(lab), playback ? 0 : clock.now);
}

const until = (isReached: (session: Session) => boolean) =>
  new Promise<void>((resolve) => {
    const check = (session: Session) => {
      if (!isReached(session)) return;
      unsubscribe();
      resolve();
    };
    const unsubscribe = useSession.subscribe(check);
    check(useSession.getState());
  });

/** Runs the test, and shows its result once the student's own cluster has settled as the test's copy did. */
export function startExam(): void {
  const { activity } = useSession.getState();
  const own = ++examNumber;
  const isCurrent = () => own === examNumber && useSession.getState().activity === activity;
  const show = (exam: Session['exam']) => isCurrent() && sessionActions.showExam(exam);

  const run = async () => {
    const result = await engine().ask('lab.exam', null);
    show({ state: 'running', tiles: result.tiles ?? [], isSettling: true });
    await until(({ view }) => !isCurrent() || isDue(result, view));
    show({ state: 'done', result });
  };

  useChosenTile.setState({ id: null });
  closePane();
  show({ state: 'running', tiles: [] });
  run().catch((error: Error) => show({ state: 'failed', message: error.message }));
}

export function cancelExam(): void {
  examNumber++;
  sessionActions.showExam(null);
  void engine().ask('lab.cancelExam', null).catch(showError);
}
