import { lazy, Suspense } from 'react';
import { assignmentKey } from '../../../classroom/gradebook/entries';
import { cellNotes, type Gradebook, type GradebookRow } from '../../../classroom/gradebook/gradebook';
import type { Person } from '../../../classroom/gradebook/students';
import { acceptableGrades } from '../../../classroom/roster/claims';
import { useMessages } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { Dialog } from '../../shared/ui/Dialog';
import { SECRET } from '../live/secret';
import { ResultChanges } from '../ResultChanges';
import { SaveResult } from '../SaveResult';
import { AsRecorded, Replayed, StandingMark } from '../StudentRow';
import { GradeButtons } from './ChangeGrade';
import { storedEntry, storeEntries } from './entry-store';
import { bookMessages } from './messages';
import { storedLabs } from './tables';

const PaperButtons = lazy(() => import('../exams/PaperButtons'));

interface Props extends Gradebook {
  readonly row: GradebookRow;
  /** The lab whose details are open at first. */
  readonly lab?: string;
  readonly close: () => void;
}

/** A student's results with their commands, and whose they are. */
export function StudentDialog({ row, lab, columns, rows, close }: Props) {
  const language = useSettings((settings) => settings.language);
  const words = useMessages(bookMessages);
  const senders = row.student.filter(({ listed }) => !listed);
  return (
    <Dialog title={row.student[0].name} className="student-dialog" close={close}>
      <div className="class-panel roll-detail">
        {row.flags.includes('held') ? <p>{words.heldAdvice}</p> : !row.cells.some(Boolean) && <p>{words.nothing}</p>}
        {columns.map((column, at) => {
          const cell = row.cells[at];
          const target = { person: row.student[0].key, lab: column.id };
          if (!cell)
            return (
              <details key={column.id}>
                <summary>{column.title[language]}</summary>
                <GradeButtons {...target} grades={[]} />
              </details>
            );

          const { grade } = cell.best;
          const claims = cell.results.map(({ submission }) => submission.recorded);
          const { verified, recorded, label, source, text, sitting } = cell.best.submission;
          const { goals = [], files } = storedLabs().find((stored) => stored.lab.id === column.id)?.lab ?? {};
          return (
            <details key={column.id} open={column.id === lab}>
              <summary>
                <b>{column.title[language]}</b>{' '}
                <StandingMark standing={cell.best.standing} isExam={cell.sittings.length > 0} />{' '}
                {grade && `${grade.points} / ${grade.of}`}
              </summary>
              <small hidden={!source}>
                {source} · {label && new Date(label.date).toLocaleString(language)}
              </small>
              <p className="is-warn">{cellNotes(cell, column, language)}</p>
              <p>
                <GradeButtons {...target} grades={acceptableGrades(claims, grade)} />{' '}
                <SaveResult submission={cell.best.submission} />
              </p>
              {SECRET && sitting && (
                <Suspense>
                  <PaperButtons sitting={sitting.id} name={row.student[0].name} close={close} />
                </Suspense>
              )}
              {verified && files && <ResultChanges files={files} text={text} />}
              {verified && <Replayed {...verified} goals={verified.ownGoals ?? goals} />}
              {recorded && <AsRecorded {...recorded} goals={goals} />}
            </details>
          );
        })}
        {senders.map((person) => (
          <Assignment key={person.key} person={person} rows={rows} />
        ))}
      </div>
    </Dialog>
  );
}

function Assignment({ person, rows }: { person: Person; rows: Gradebook['rows'] }) {
  const words = useMessages(bookMessages);
  const key = assignmentKey(person.key);
  const others = rows.map(({ student }) => student[0]).filter((other) => other !== person);
  return (
    <label>
      {words.assign(person.name, person.submissions.length)}
      <select value={storedEntry(key)?.value ?? ''} onChange={({ target }) => storeEntries([[key, target.value]])}>
        <option value="">{words.byName}</option>
        <option value={person.key}>{words.ownRow}</option>
        {others.map(({ key, name, listed }) => (
          <option key={key} value={key}>
            {name} {listed && `(${listed.id || listed.email || words.listed})`}
          </option>
        ))}
      </select>
    </label>
  );
}
