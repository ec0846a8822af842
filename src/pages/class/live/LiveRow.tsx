import type { Gradebook } from '../../../classroom/gradebook/gradebook';
import { hasOverdueWork, recordedProgress, stateOf } from '../../../classroom/live/attention';
import type { LiveStudent, RunSummary } from '../../../classroom/live/protocol';
import type { ExamsOverview } from '../../../classroom/sittings/overview';
import { endOf } from '../../../classroom/sittings/sitting';
import { editionOfCourse } from '../../../course/whole-course';
import { ownerOf } from '../../../lab/steps/outline';
import { useMessages, useTranslate } from '../../messages';
import { GoalText } from '../../shared/ui/GoalText';
import { TimeLeft } from '../exams/TimeLeft';
import { Grade } from '../gradebook/Grade';
import { lowerHand, openCluster } from './actions';
import { monitorMessages } from './messages';

/** The grade in the open lab. Outside the course's labs, it is that of the student's latest result. */
function gradeToShow({ columns, rows }: Gradebook, member: string, openLab?: string) {
  const row = rows.find(({ student }) => student.some(({ sender }) => sender === member));
  const grades = columns.flatMap((column, at) => (column.isOutside ? [] : { column, cell: row?.cells[at] }));
  const dateOf = ({ cell }: (typeof grades)[number]) => cell?.latest.submission.label?.date ?? '';
  return (
    grades.find(({ column }) => column.id === openLab) ?? grades.sort((a, b) => dateOf(b).localeCompare(dateOf(a)))[0]
  );
}

const editionOfPart = (id: string) => editionOfCourse(ownerOf(id) ?? '');

/** Both editions of the whole course have steps of the same titles. */
function isInOtherEdition({ columns }: Gradebook, lab: string): boolean {
  const assigned = columns.flatMap(({ id, day }) => (day ? (editionOfPart(id) ?? []) : []));
  const open = editionOfPart(lab);
  return open !== undefined && assigned.length > 0 && !assigned.includes(open);
}

/** Without a report, a running sitting says more than the record, which has no exams. */
function activityToShow(student: LiveStudent, overview?: ExamsOverview): RunSummary {
  const exam = overview?.exams.find(({ sittings }) =>
    sittings.some((sitting) => sitting.student === student.id && !endOf(sitting, overview.now)),
  );
  return exam && !student.status ? { activity: { id: exam.lab, title: exam.title } } : recordedProgress(student);
}

export function LiveRow({
  student,
  gradebook,
  exams,
  open,
}: {
  student: LiveStudent;
  gradebook: Gradebook;
  exams?: ExamsOverview;
  open: () => void;
}) {
  const words = useMessages(monitorMessages);
  const translate = useTranslate();
  const { id, name, status = {}, silence = 0, hasCluster } = student;
  const { headline, goal, error, hand } = status;
  const { activity, progress } = activityToShow(student, exams);
  const state = stateOf(student);
  const minutes = (age: number) => Math.floor((age + silence) / 60_000);

  const { column, cell } = gradeToShow(gradebook, id, progress && activity?.id) ?? {};
  return (
    <tr data-student={name} data-state={state}>
      <th scope="row">
        <button type="button" onClick={open}>
          {name}
        </button>
      </th>
      <td>
        <span className="live-state" data-state={state}>
          {words.states[state]}
        </span>
        {state === 'hand' && hand && <small>{words.ago(minutes(hand.age))}</small>}
        {state === 'offline' && student.status && <small>{words.ago(minutes(0))}</small>}
        {hasOverdueWork(student) && <small className="is-warn">{words.unsent}</small>}
        {/* A paused browser doesn't even say whether its student works. */}
        {status.isPaused && <small className="is-warn">{words.maybeUnsent}</small>}
      </td>
      <td className="live-activity">
        {activity?.step && <small>{words.step[activity.step.kind](activity.step.number)}</small>}
        {activity && translate(activity.title)}
        {activity && isInOtherEdition(gradebook, activity.id) && (
          <small className="is-warn">{words.otherEdition}</small>
        )}
        {exams && <TimeLeft overview={exams} student={id} />}
        {progress && (
          <small>
            <progress aria-hidden="true" value={progress.met} max={progress.of || 1} /> {words.now}{' '}
            <span className="live-fraction">
              {progress.met} / {progress.of}
            </span>
          </small>
        )}
        {headline && <small className={headline.isWarning ? 'is-warn' : undefined}>{translate(headline.text)}</small>}
      </td>
      <td className="live-grade">
        {cell && <Grade cell={cell} />}
        {cell && column?.id !== activity?.id && <small>{column && translate(column.title)}</small>}
      </td>
      <td className="live-goal">
        {goal && <GoalText text={translate(goal.text)} />}
        {goal?.reason && (
          <small>
            <GoalText text={translate(goal.reason)} />
          </small>
        )}
      </td>
      <td>{goal && state !== 'offline' && words.minutes(minutes(goal.age))}</td>
      <td className="live-error">
        {error && (
          <>
            <kbd title={error.line}>{`${error.machine}# ${error.line}`}</kbd>
            <samp title={error.output}>{error.output}</samp>
            <small>{words.ago(minutes(error.age))}</small>
          </>
        )}
      </td>
      <td>
        <div className="class-buttons">
          <button type="button" className="button" disabled={!hasCluster} onClick={() => openCluster(student)}>
            {words.cluster}
          </button>
          {state === 'hand' && (
            <button type="button" className="button" onClick={() => lowerHand(id)}>
              {words.lower}
            </button>
          )}
        </div>
      </td>
    </tr>
  );
}
