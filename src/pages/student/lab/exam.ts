import { showError } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { type Session, sessionActions, useSession } from '../../shared/state/session';

/** Tells the running exam from a cancelled one, whose answer may still arrive. */
let examNumber = 0;

export function startExam(): void {
  const { activity } = useSession.getState();
  const own = ++examNumber;
  const show = (exam: Session['exam']) =>
    own === examNumber && useSession.getState().activity === activity && sessionActions.showExam(exam);
  const run = async () => {
    const examining = engine().ask('lab.exam', null);
    const { actions } = engine();
    const isWatching = () => own === examNumber && engine().actions === actions;
    const playing = import('../result/test/play-test').then(({ playTest }) => playTest(examining, isWatching));
    const [result] = await Promise.all([examining, playing]);
    show({ state: 'done', result });
  };
  show({ state: 'running', tiles: [] });
  run().catch((error: Error) => show({ state: 'failed', message: error.message }));
}

export function cancelExam(): void {
  examNumber++;
  sessionActions.showExam(null);
  void engine().ask('lab.cancelExam', null).catch(showError);
}
