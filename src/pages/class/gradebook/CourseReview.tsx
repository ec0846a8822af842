import type { Cell } from '../../../classroom/gradebook/gradebook';
import type { Syllabus } from '../../../course/syllabus/model';
import { useMessages, useTranslate } from '../../messages';
import { Dialog } from '../../shared/ui/Dialog';
import { classMessages } from '../messages';
import { StandingMark } from '../StudentRow';
import { type LabChange, useGradeChanges } from './course-review';
import { bookMessages } from './messages';
import './gradebook.css';

interface Props {
  readonly next: Syllabus;
  readonly changes: readonly LabChange[];
  readonly decide: (isAccepted: boolean) => void;
}

/** Shows whose grades a change of the course would change, before any student gets it. */
export function CourseReview({ next, changes, decide }: Props) {
  const { app } = useMessages();
  const [{ review, total }, general] = [useMessages(bookMessages), useMessages(classMessages)];
  const translate = useTranslate();
  const { left, students } = useGradeChanges(next, changes);
  return (
    <Dialog title={review.title} className="student-dialog" close={() => decide(false)}>
      {changes.map(({ id, title, kind }) => (
        <p key={id}>{review[kind](translate(title))}</p>
      ))}
      <p role="status" className="status-wait">
        {left > 0 && <span className="spinner" />}
        <b>{left > 0 ? general.toGrade(left) : students.length > 0 ? review.changes : review.none}</b>
      </p>
      {students.length > 0 && (
        <table className="roll" aria-label={review.changes}>
          <tbody>
            {students.map(({ key, name, cells, points: [before, after] }) => (
              <tr key={key} data-student={name}>
                <th scope="row">{name}</th>
                <td>
                  {cells.map(({ column, before, after }) => (
                    <div key={column.id}>
                      {translate(column.title)}: <Grade cell={before} /> → <Grade cell={after} />
                    </div>
                  ))}
                </td>
                <td>{`${total}: ${before ?? '…'} → ${after ?? '…'}`}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      <div className="dialog-buttons">
        <button type="button" className="button" data-autofocus onClick={() => decide(false)}>
          {app.cancel}
        </button>
        <button type="button" className="button primary" onClick={() => decide(true)}>
          {review.apply}
        </button>
      </div>
    </Dialog>
  );
}

function Grade({ cell: { best } }: { cell: Cell }) {
  const score = best.submission.verified?.score;
  return (
    <>
      {score && `${score.points} / ${score.of} `}
      <StandingMark standing={best.standing} />
    </>
  );
}
