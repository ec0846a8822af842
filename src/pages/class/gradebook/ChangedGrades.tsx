import type { Gradebook } from '../../../classroom/gradebook/gradebook';
import { gradebookMessages } from '../../../classroom/gradebook/messages';
import { overrideList, overridesCsv } from '../../../classroom/grades/override-list';
import { useMessages } from '../../messages';
import { download } from '../../shared/files/download';
import { useSettings } from '../../shared/state/settings';
import { changeMessages } from './change-messages';

/** Every change that the instructor has made to a grade. */
export function ChangedGrades({ gradebook }: { gradebook: Gradebook }) {
  const words = useMessages(changeMessages);
  const { changeColumns } = useMessages(gradebookMessages);
  const language = useSettings((settings) => settings.language);
  const { columns, rows } = gradebook;
  const exams = columns.filter((_, at) => rows.some(({ cells }) => cells[at]?.sittings.length)).map(({ id }) => id);
  const changes = overrideList(gradebook, language, exams);
  if (changes.length === 0) return null;

  const save = () => download('changed-grades.csv', overridesCsv(gradebook, language), 'text/csv');
  return (
    <>
      <div className="class-toolbar">
        <h2>{words.list}</h2>
        <button type="button" className="button" onClick={save}>
          {words.export}
        </button>
      </div>
      <div className="class-card">
        <table className="roll" aria-label={words.list}>
          <thead>
            <tr>
              {changeColumns.map((column) => (
                <th key={column}>{column}</th>
              ))}
            </tr>
          </thead>
          <tbody>
            {[...changes.entries()].map(([number, cells]) => (
              <tr key={number}>
                {cells.map((cell, at) => (
                  <td key={changeColumns[at]} className={at === cells.length - 1 ? 'roll-notes' : undefined}>
                    {cell instanceof Date ? cell.toLocaleString(language) : cell}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </>
  );
}
