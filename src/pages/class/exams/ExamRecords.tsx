import type { Gradebook } from '../../../classroom/gradebook/gradebook';
import { changeList, changesCsv, dateText } from '../../../classroom/sittings/change-list';
import { sittingsCsv } from '../../../classroom/sittings/examinees';
import { sittingMessages } from '../../../classroom/sittings/messages';
import type { ExamOverview } from '../../../classroom/sittings/overview';
import { useMessages } from '../../messages';
import { download } from '../../shared/files/download';
import { useSettings } from '../../shared/state/settings';
import { examMessages } from './messages';

/** The list of changes, and the exports. */
export function ExamRecords({ exam, gradebook, now }: { exam: ExamOverview; gradebook: Gradebook; now: number }) {
  const words = useMessages(examMessages);
  const { changeColumns } = useMessages(sittingMessages);
  const language = useSettings((settings) => settings.language);
  const changes = changeList(exam, gradebook, language).reverse();
  const save = (name: string, text: string) => download(`${exam.lab}-${name}.csv`, text, 'text/csv');

  return (
    <>
      <div className="class-toolbar">
        <h3>
          {words.changes} ({changes.length})
        </h3>
        <button
          type="button"
          className="button"
          onClick={() => save('sittings', sittingsCsv(exam, gradebook, now, language))}
        >
          {words.exportSittings}
        </button>
        <button type="button" className="button" onClick={() => save('changes', changesCsv(exam, gradebook, language))}>
          {words.exportChanges}
        </button>
      </div>
      {changes.length > 0 && (
        <div className="class-card">
          <table className="roll" aria-label={words.changes}>
            <thead>
              <tr>
                {changeColumns.map((column) => (
                  <th key={column}>{column}</th>
                ))}
              </tr>
            </thead>
            <tbody>
              {changes.map(({ id, at, name, text }) => (
                <tr key={id}>
                  <td>{dateText(at, language)}</td>
                  <td>{name}</td>
                  <td className="roll-notes">{text}</td>
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
    </>
  );
}
