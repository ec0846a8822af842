import { type FormEvent, useState } from 'react';
import type { GradebookRow } from '../../../classroom/gradebook/gradebook';
import type { Person } from '../../../classroom/gradebook/students';
import { overrideEntry } from '../../../classroom/grades/overrides';
import { LIMITS, MEMBER_PREFIX } from '../../../classroom/live/protocol';
import type { AcceptableGrade } from '../../../classroom/roster/claims';
import type { Score } from '../../../lab/grading/score';
import { useMessages, useTranslate } from '../../messages';
import { Dialog } from '../../shared/ui/Dialog';
import { SECRET } from '../live/secret';
import { classMessages } from '../messages';
import styles from './change-grade.module.css';
import { changeMessages } from './change-messages';
import { useGradebook } from './current-gradebook';
import { entriesIn, storeEntries } from './entry-store';
import { useLabPoints } from './lab-points';
import { suggestedPass } from './suggested-pass';

/** The student is named by their id on the class server, or by the key of a `Person`. */
export interface GradeTarget {
  readonly member?: string;
  readonly person?: string;
  readonly lab: string;
  /** Of a result that can't be verified. */
  readonly claim?: AcceptableGrade;
}

export default function ChangeGradeDialog({ member, person, lab, claim, close }: GradeTarget & { close: () => void }) {
  const words = useMessages(changeMessages);
  const translate = useTranslate();
  const { columns, rows } = useGradebook().gradebook;
  const isTarget = ({ key, sender }: Person) => (member ? sender === member : key === person);
  const row = rows.find(({ student }) => student.some(isTarget));
  const at = columns.findIndex(({ id }) => id === lab);
  const column = columns[at];
  const grade = row?.cells[at]?.results.find((result) => result.grade)?.grade;
  const labPoints = useLabPoints(lab, (grade ?? claim?.score)?.of);
  if (!row || !column) return null;

  return (
    <Dialog title={`${words.change}: ${row.student[0].name}`} close={close}>
      <p>
        <b>{translate(column.title)}</b> · {grade ? words.now(grade) : words.none}
      </p>
      {labPoints === undefined && (
        <p role="status">
          <span className="spinner" /> {words.reading}
        </p>
      )}
      {labPoints === null && <p role="alert">{words.unknownLab}</p>}
      {labPoints && <GradeForm {...labPoints} {...{ row, lab, grade, claim, close }} />}
    </Dialog>
  );
}

interface FormProps extends GradeTarget {
  readonly row: GradebookRow;
  readonly grade?: Score;
  readonly total: number;
  readonly passMark?: number;
  readonly close: () => void;
}

function GradeForm({ row: { student, overrides }, lab, grade, claim, total, passMark, close }: FormProps) {
  const { app } = useMessages();
  const words = useMessages(changeMessages);
  const { columns, standings } = useMessages(classMessages);
  const [points, setPoints] = useState(String((claim?.score ?? grade)?.points ?? ''));
  const [chosenPass, choosePass] = useState<boolean>();
  const last = overrides.findLast((override) => override.lab === lab);
  const [isMinimum, setMinimum] = useState(claim !== undefined || Boolean(last?.isMinimum));
  const [isUndoing, setUndoing] = useState(false);
  const [reason, setReason] = useState(claim ? words.accepted[claim.kind] : '');
  const passed = chosenPass ?? suggestedPass(Number(points), total, passMark, claim?.score ?? grade);
  const isChanged = last?.to !== undefined;
  const hasJoined = student.some(({ sender }) => sender?.startsWith(MEMBER_PREFIX));
  const audience = hasJoined ? words.told : words.toldLater;

  const save = (event: FormEvent) => {
    event.preventDefault();
    const change = isUndoing ? {} : { to: { points: Number(points), of: total, passed }, isMinimum };
    storeEntries([
      overrideEntry(entriesIn(), student, { ...change, lab, at: Date.now(), from: grade, reason: reason.trim() }),
    ]);
    close();
  };

  return (
    <form className={styles.form} onSubmit={save}>
      {claim && <p className="is-warn">{words.aboutClaim[claim.kind]}</p>}
      <fieldset disabled={isUndoing}>
        <label>
          {columns.points}
          <input
            type="number"
            required
            min={0}
            max={total}
            step={0.01}
            value={points}
            data-autofocus
            onChange={({ target }) => setPoints(target.value)}
          />
          / {total}
        </label>
        <label>
          <input type="checkbox" checked={passed} onChange={() => choosePass(!passed)} />
          {passMark === undefined ? standings.passed : words.passed(passMark)}
        </label>
        <label>
          <input type="checkbox" checked={isMinimum} onChange={() => setMinimum(!isMinimum)} />
          {words.minimum}
        </label>
      </fieldset>
      {isChanged && (
        <label>
          <input type="checkbox" checked={isUndoing} onChange={() => setUndoing(!isUndoing)} />
          {words.undo}
        </label>
      )}
      <label>
        {words.reason}
        <input
          type="text"
          required
          pattern=".*\S.*"
          maxLength={LIMITS.textLength}
          value={reason}
          onChange={({ target }) => setReason(target.value)}
        />
      </label>
      <p>{SECRET ? audience : words.untold}</p>
      <div className="dialog-buttons">
        <button type="button" className="button" onClick={close}>
          {app.cancel}
        </button>
        <button type="submit" className="button primary">
          {words.save}
        </button>
      </div>
    </form>
  );
}
