import { type ReactNode, useEffect, useState } from 'react';
import type { TaskKey } from '../../../drills/tasks/key';
import type { LabView } from '../../../engine/view';
import { useMessages, useTranslate } from '../../messages';
import { RespelledLine } from '../../shared/markdown/CommandLine';
import { act, showError } from '../../shared/state/actions';
import { useMayHandIn } from '../classroom/classroom';
import { EXTRAS } from '../dock/extras';
import { openExtra } from '../dock/panels';
import { askDrill } from '../drills/ask';
import { openDrillAmong } from '../drills/open-drill';
import { OwnChanges } from '../finale/OwnChanges';
import { labText } from '../lab/scrolling';
import { taskMessages } from './messages';
import { openNewTask } from './open-task';
import { outcomeOf } from './outcome';
import '../drills/drills.css';
import './tasks.css';

type Answer = TaskKey['tasks'][number] | NonNullable<TaskKey['fault']>;

const failureOf = ({ verdicts }: LabView, id: string) =>
  verdicts.find(({ goal, verdict }) => goal === id && verdict === 'unmet')?.reason;

/** Above a graded task or exam: what was seen for each lost point, why, and a way to practise it. */
export default function Review({ lab }: { lab: LabView }) {
  const t = useMessages(taskMessages);
  const translate = useTranslate();
  const [key, setKey] = useState<TaskKey | null>(null);
  const isGraded =
    lab.isOver && lab.verdicts.length > 0 && lab.verdicts.every(({ verdict }) => verdict !== 'unsettled');

  // biome-ignore lint/correctness/useExhaustiveDependencies: an exam's key is withheld until it is over
  useEffect(() => {
    askDrill('taskKey').then(setKey, showError);
  }, [lab.isOver]);
  useEffect(() => {
    if (key && isGraded) labText()?.scrollTo(0, 0);
  }, [key, isGraded]);

  if (!key || !isGraded) return null;

  const { tasks, fault } = key;
  const isSolved = lab.verdicts.every(({ verdict }) => verdict === 'met');
  const harms = lab.goals.flatMap(({ id, guard }) => (guard && failureOf(lab, id)) || []);
  const outcome = isSolved ? t.solved : t.notSolved;

  return (
    <section className="debrief task-review" aria-label={t.review}>
      <h2>{fault ? t.review : outcome}</h2>
      {harms.length > 0 && (
        <section>
          <h3>{t.harm}</h3>
          <p className="task-failure">{harms.map(translate).join(' ')}</p>
        </section>
      )}
      {tasks.map((task) => (
        <AnswerReport key={task.goal} lab={lab} answer={task} isAlone={!fault}>
          <button type="button" className="button" onClick={() => void openNewTask(task)}>
            {task.isOwnKind ? t.next : t.sameKind}
          </button>
        </AnswerReport>
      ))}
      {fault && (
        <AnswerReport lab={lab} answer={fault} isAlone={false}>
          <button type="button" className="button" onClick={() => void openDrillAmong([fault.cause], 'beginner')}>
            {t.sameCause}
          </button>
        </AnswerReport>
      )}
      <OwnChanges key={lab.id} isFinal />
      <div className="drill-actions">
        {fault ? <a href="#exam">{t.exam.another}</a> : <Onward isSolved={isSolved} />}
      </div>
    </section>
  );
}

interface ReportProps {
  readonly lab: LabView;
  readonly answer: Answer;
  readonly isAlone: boolean;
  readonly children: ReactNode;
}

function AnswerReport({ lab, answer, isAlone, children }: ReportProps) {
  const t = useMessages(taskMessages);
  const translate = useTranslate();
  const failure = failureOf(lab, answer.goal);
  const { state, points, of } = outcomeOf(lab, answer.goal, isAlone);
  const isAfterRepair = lab.verdicts.find(({ goal }) => goal === answer.goal)?.isAfterRepair;
  // A lab that an earlier release wrote keeps its solution, which cites nothing.
  const isOutdated = 'kind' in answer && !answer.isOwnKind && !answer.source;
  const steps = answer.solution.map((step, line) => ({ ...step, line }));

  return (
    <details className="task-answer" data-answer={answer.goal} open={isAlone || failure !== undefined}>
      <summary>
        <b>{translate(answer.title)}</b> <span className="debrief-tag">{t[state]}</span>{' '}
        <span className="task-points">
          {points} / {of}
        </span>
      </summary>
      {failure && <p className="task-failure">{translate(failure)}</p>}
      {isAfterRepair && <p>{t.afterRepair}</p>}
      <p>{translate(answer.explanation)}</p>
      {answer.source && <p className="task-source">{t.source(answer.source)}</p>}
      {steps.length > 0 && (
        <details>
          <summary>{t.solution}</summary>
          {isOutdated && <p>{t.outdated}</p>}
          {steps.map(({ machine, command, line }) => (
            <RespelledLine key={line} machine={machine} text={command} />
          ))}
        </details>
      )}
      <div className="drill-actions">{children}</div>
    </details>
  );
}

function Onward({ isSolved }: { isSolved: boolean }) {
  const t = useMessages(taskMessages);
  const translate = useTranslate();
  const mayHandIn = useMayHandIn();

  return (
    <>
      <button type="button" className="button primary" onClick={isSolved ? () => void openNewTask({}) : act.undo}>
        {isSolved ? t.next : t.undoGrading}
      </button>
      {mayHandIn && (
        <button type="button" className="button" onClick={() => openExtra('hand-in')}>
          {translate(EXTRAS['hand-in'].title)}
        </button>
      )}
      <a href="#task">{t.allTasks}</a>
    </>
  );
}
