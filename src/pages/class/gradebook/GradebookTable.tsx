import { useState } from 'react';
import type { Column } from '../../../classroom/gradebook/columns';
import { commentKey } from '../../../classroom/gradebook/entries';
import {
  type Cell,
  cellNotes,
  type Gradebook,
  type GradebookRow,
  studentNotes,
} from '../../../classroom/gradebook/gradebook';
import { useMessages } from '../../messages';
import { activityMessages } from '../../shared/activity-messages';
import { useSettings } from '../../shared/state/settings';
import { classMessages } from '../messages';
import { STANDINGS, useStandingNames } from '../StudentRow';
import { storeEntries } from './entry-store';
import { bookMessages } from './messages';
import { StudentDialog } from './StudentDialog';

export function GradebookTable({ columns, rows }: Gradebook) {
  const [words, general, { day: dayName }] = [
    useMessages(bookMessages),
    useMessages(classMessages),
    useMessages(activityMessages),
  ];
  const language = useSettings((settings) => settings.language);
  const [open, setOpen] = useState<{ person: string; lab?: string } | null>(null);
  const opened = rows.find(({ student }) => student.some(({ key }) => key === open?.person));
  const hasCourse = columns.some(({ day }) => day);
  return (
    <div className="class-card">
      <table className="roll gradebook" aria-label={general.views.gradebook}>
        <thead>
          <tr>
            <th>{general.columns.name}</th>
            {columns.map(({ id, title, day }) => (
              <th key={id}>
                {hasCourse && <small>{day ? dayName(day) : words.outside}</small>}
                {title[language]}
              </th>
            ))}
            <th>{words.completed}</th>
            <th>{words.total}</th>
            <th>{words.comment}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => {
            const [{ key, name, listed }] = row.student;
            return (
              <tr key={key} data-student={name}>
                <th scope="row">
                  <button type="button" onClick={() => setOpen({ person: key })}>
                    {name || '?'}
                  </button>
                  <small>
                    {listed?.id} <span className="is-warn">{studentNotes(row, language).join(' · ')}</span>
                  </small>
                </th>
                {columns.map((column, at) => (
                  <Grade
                    key={column.id}
                    column={column}
                    cell={row.cells[at]}
                    open={() => setOpen({ person: key, lab: column.id })}
                  />
                ))}
                <td>{row.completed ?? '…'}</td>
                <td>{row.points ?? '…'}</td>
                <td className="roll-notes">
                  <input
                    aria-label={`${words.comment}: ${name}`}
                    value={row.comment}
                    maxLength={2000}
                    onChange={({ target }) => setComment(row, target.value)}
                  />
                </td>
              </tr>
            );
          })}
        </tbody>
        <tfoot>
          <tr>
            <th scope="row">{words.completed}</th>
            {columns.map(({ id }, at) => (
              <td key={id}>
                {general.met(rows.filter(({ cells }) => cells[at]?.best.standing === 'passed').length, rows.length)}
              </td>
            ))}
            <td colSpan={3} />
          </tr>
        </tfoot>
      </table>
      {opened && <StudentDialog row={opened} lab={open?.lab} {...{ columns, rows }} close={() => setOpen(null)} />}
    </div>
  );
}

function Grade({ column, cell, open }: { column: Column; cell?: Cell; open: () => void }) {
  const standings = useStandingNames(Boolean(cell?.sittings.length));
  const language = useSettings((settings) => settings.language);
  if (!cell) return <td data-lab={column.id} />;
  const { standing, grade: score } = cell.best;
  const notes = cellNotes(cell, column, language);
  const [mark, className] = STANDINGS[standing];
  return (
    <td data-lab={column.id} data-standing={standing}>
      <button type="button" className={className} title={notes} onClick={open}>
        {score && (
          <span role="img" aria-label={standings[standing]}>
            {mark}
          </span>
        )}{' '}
        {score ? `${score.points} / ${score.of}` : standings[standing]}
        {cell.earned && ` (≥ ${cell.earned.points} / ${cell.earned.of})`}
        {notes && ' *'}
      </button>
    </td>
  );
}

/** A row shows the comments of everybody who was merged into it, so an edit replaces them all. */
function setComment({ student }: GradebookRow, text: string): void {
  // The last is a browser if there is one, and that outlasts a change of the roster.
  storeEntries(student.map(({ key }, at) => [commentKey(key), at === student.length - 1 ? text : '']));
}
