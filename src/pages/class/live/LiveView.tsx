import { useState } from 'react';
import { listedNames } from '../../../classroom/gradebook/students';
import { unjoinedIn } from '../../../classroom/gradebook/unjoined';
import { bottlenecksOf, byNeed, STATES, stateOf } from '../../../classroom/live/attention';
import { withEndedExam } from '../../../classroom/live/ended-exams';
import type { LiveStudent } from '../../../classroom/live/protocol';
import { useMessages, useTranslate } from '../../messages';
import { Dialog } from '../../shared/ui/Dialog';
import { GoalText } from '../../shared/ui/GoalText';
import { Causes } from '../causes/Causes';
import { useExamsOverview } from '../exams/overview';
import { useCourse } from '../gradebook/course';
import { useGradebook } from '../gradebook/current-gradebook';
import { Announce } from './Announce';
import { useConnection } from './connection';
import { Invitation } from './Invitation';
import { JoinRequests } from './JoinRequests';
import { LiveRow } from './LiveRow';
import { MemberDialog } from './MemberDialog';
import { monitorMessages } from './messages';
import { NewOwnLink } from './NewOwnLink';
import './live.css';

const BOTTLENECKS_SHOWN = 3;

/** For those who joined without an ID. */
function numberNamesakes(students: readonly LiveStudent[]): LiveStudent[] {
  return students.map((student) => {
    const namesakes = students.filter(({ name }) => name === student.name);
    return namesakes.length > 1 ? { ...student, name: `${student.name} (${namesakes.indexOf(student) + 1})` } : student;
  });
}

/** Who needs the instructor now. */
export default function LiveView() {
  const words = useMessages(monitorMessages);
  const { view, problem } = useConnection();
  const course = useCourse();
  const { gradebook } = useGradebook();
  const exams = useExamsOverview();
  const [isInviting, setInviting] = useState(false);
  const [openId, setOpenId] = useState<string | null>(null);
  if (!view) return null;
  const { links, requests } = view;
  const names = listedNames(gradebook.rows.map(({ student }) => student));
  const students = numberNamesakes(
    view.students.map((each) => withEndedExam({ ...each, name: names.get(each.id) ?? each.name }, exams)),
  );
  const unjoined = unjoinedIn(gradebook.rows).map(({ name }) => name);
  const opened = students.find(({ id }) => id === openId);
  return (
    <>
      <div className="class-toolbar">
        <p className="live-counts">
          {STATES.map((state) => {
            const count = students.filter((student) => stateOf(student) === state).length;
            return (
              <span key={state} className="live-state" data-state={count > 0 ? state : undefined}>
                {words.states[state]} <b>{count}</b>
              </span>
            );
          })}
        </p>
        {course ? <Announce course={course} /> : <a href="#course">{words.noCourse}</a>}
        <button type="button" className="button primary" onClick={() => setInviting(true)}>
          {words.invite}
        </button>
      </div>
      <JoinRequests requests={requests} students={students} />
      <Bottlenecks students={students} />
      <Causes />
      <div className="class-card" data-stale={problem !== undefined}>
        {students.length === 0 ? (
          <Invitation links={links} />
        ) : (
          <table className="roll live-table" aria-label={words.students}>
            <thead>
              <tr>
                {words.columns.map((column) => (
                  <th key={column}>{column}</th>
                ))}
              </tr>
            </thead>
            <tbody>
              {byNeed(students).map((student) => (
                <LiveRow
                  key={student.id}
                  student={student}
                  gradebook={gradebook}
                  exams={exams}
                  open={() => setOpenId(student.id)}
                />
              ))}
            </tbody>
          </table>
        )}
      </div>
      {unjoined.length > 0 && (
        <details>
          <summary>{words.notJoined(unjoined.length)}</summary>
          <p>{unjoined.join(', ')}</p>
        </details>
      )}
      <NewOwnLink />
      {opened && <MemberDialog student={opened} close={() => setOpenId(null)} />}
      {isInviting && (
        <Dialog title={words.invite} className="invitation-dialog" close={() => setInviting(false)}>
          <Invitation links={links} onPrint={() => setInviting(false)} />
        </Dialog>
      )}
    </>
  );
}

function Bottlenecks({ students }: { students: readonly LiveStudent[] }) {
  const words = useMessages(monitorMessages);
  const translate = useTranslate();
  const goals = bottlenecksOf(students).slice(0, BOTTLENECKS_SHOWN);
  if (goals.length === 0) return null;
  return (
    <ol className="bottlenecks" aria-label={words.bottlenecks}>
      {goals.map(({ key, activity, goal, students: here, held }) => (
        <li key={key} className="class-card" data-held={held > 0}>
          <b>{words.onGoal(here.length, held)}</b>
          <GoalText text={translate(goal)} />
          <small>
            {translate(activity)} ·{' '}
            {byNeed(here)
              .map(({ name }) => name)
              .join(', ')}
          </small>
        </li>
      ))}
    </ol>
  );
}
