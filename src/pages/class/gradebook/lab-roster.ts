import { classResults } from '../../../classroom/grades/class-results';
import type { Row } from '../../../classroom/roster/roster';
import type { Submission } from '../../../classroom/roster/submissions';
import { isFromServer } from '../live/secret';
import { entriesIn } from './entry-store';
import { useRecords } from './records';
import { currentRows, currentSubmission, storedLabs } from './tables';

/** The rows of one lab, with the gradebook's students. */
export function labRoster(
  lab: string,
  submissions: readonly Submission[],
  records = useRecords.getState().records,
): Row[] {
  const tables = storedLabs();
  const others = currentRows(tables).flatMap((row) => (row.table === lab ? [] : currentSubmission(row, tables)));
  const results = classResults([...submissions, ...others], entriesIn(records));

  const listed = new Set(submissions);
  const rows = results.rowsOf(
    lab,
    results.submissions.filter((each) => listed.has(each) || each.label?.lab === lab),
  );
  return rows.filter((row) => !isTwin(row, rows));
}

/** A student's page sends a result by itself, and the same work again when they press *Hand in*. */
function isTwin({ superseded, submission: { source, label, verified, sitting } }: Row, rows: readonly Row[]): boolean {
  if (!superseded || sitting || !isFromServer(source)) return false;

  return rows.some(
    ({ grade, submission: other }) =>
      grade &&
      other.label?.sender === label?.sender &&
      other.verified?.runId === verified?.runId &&
      other.verified?.score.points === verified?.score.points,
  );
}
