import { useLayoutEffect } from 'react';
import { isBehind } from '../../../engine/exam/settling';
import type { ExamResult } from '../../../engine/ports';
import { showError } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { presentView } from '../../shared/state/own-view';
import { type Session, sessionActions, useSession } from '../../shared/state/session';
import { useChosenTile } from '../result/test/chosen-tile';
import { isScoreKnown, standingVerdicts } from './goal-state';
import { closePane } from './pane/open-pane';

/** Tells the running exam from a cancelled one, whose answer may still arrive. */
let examNumber = 0;

function isDue({ settled }: ExamResult, view: Session['view']): boolean {
  const { lab } = view;
  // A change leaves nothing to wait for, and finished work is graded in a copy.
  if (!lab || lab.isExamOutdated || lab.isOver) return true;
  if (!isScoreKnown(lab)) return false;

  return !settled || !isBehind(settled, standingVerdicts(lab), presentView(view).clock.now);
}

/** Whether the page was reloaded, or the lab left, before the stored result was due. */
function isStoredEarly({ exam, view }: Session): boolean {
  const { lab } = view;
  if (exam !== null || !lab?.exam?.settled || isDue(lab.exam, view)) return false;

  // Every reload has the goals graded again. That alone is no reason to wait.
  return isScoreKnown(lab) || presentView(view).clock.now < lab.exam.settled.now;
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

/** Takes the place of any earlier test. What it shows is dropped once another has, or the activity has ended. */
function beginTurn() {
  const { activity } = useSession.getState();
  const own = ++examNumber;
  const isCurrent = () => own === examNumber && useSession.getState().activity === activity;
  const show = (exam: Session['exam']) => isCurrent() && sessionActions.showExam(exam);

  const settle = (result: ExamResult) => {
    show({ state: 'running', tiles: result.tiles ?? [], isSettling: true });
    return until(({ view }) => !isCurrent() || isDue(result, view));
  };

  return { show, settle };
}

/** Runs the test, and shows its result once the student's own cluster has settled as the test's copy did. */
export function startExam(): void {
  const { show, settle } = beginTurn();

  const run = async () => {
    const result = await engine().ask('lab.exam', null);
    await settle(result);
    show({ state: 'done', result });
  };

  useChosenTile.setState({ id: null });
  closePane();
  show({ state: 'running', tiles: [] });
  run().catch((error: Error) => show({ state: 'failed', message: error.message }));
}

/** Goes on with a wait for the cluster that was interrupted. */
export function useResumedSettling(stored: ExamResult | null): void {
  const isEarly = useSession(isStoredEarly);

  useLayoutEffect(() => {
    if (!isEarly || !stored) return;

    const { show, settle } = beginTurn();
    void settle(stored).then(() => show(null));
  }, [isEarly, stored]);
}

export function cancelExam(): void {
  examNumber++;
  sessionActions.showExam(null);
  void engine().ask('lab.cancelExam', null).catch(showError);
}
