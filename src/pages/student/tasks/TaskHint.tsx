import type { LabView } from '../../../engine/view';
import { WORK_HINTS } from '../../../lab/grading/hint';
import { useMessages } from '../../messages';
import { Sentence } from '../../shared/cause/CauseCard';
import { usePolicy } from '../../shared/state/policy';
import { Pane } from '../lab/pane/Pane';
import Causes from '../result/cause/Causes';
import { taskMessages } from './messages';
import { TASK_HINT, useTaskHint } from './task-hint';

/** The card of a mistake in the work, or else the task's fixed hint. */
export default function TaskHint({ lab }: { lab: LabView }) {
  const { offersCauses } = usePolicy();
  const t = useMessages(taskMessages);
  const { text, requests, hasWork } = useTaskHint();
  if (!text) return null;

  const hasMistake = lab.hints.some(({ cards }) => cards?.some(({ lines }) => lines.length > 0));
  return (
    <Pane key={requests} id={TASK_HINT} title={t.hint}>
      <div role="status">{!hasMistake && <Sentence text={text} />}</div>
      {hasWork && offersCauses && <Causes lab={lab} subject={WORK_HINTS} startsAtOnce />}
      {!hasMistake && <p className="goal-reason">{t.moreHelp}</p>}
    </Pane>
  );
}
