import { EXERCISES_2025 } from '../../../course/contents';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { useMarks } from '../classroom/grades';
import { courseMarkOf } from '../course/lab-mark';
import { catalogueMessages } from './messages';
import { LabRow } from './rows';

/** Leads from a page of the 2025 slides to its lab. */
export function ExerciseIndex() {
  const t = useMessages(catalogueMessages);
  const language = useSettings((settings) => settings.language);
  const labs = useSession(({ view }) => view.labs);
  const marks = useMarks();
  return (
    <details className="catalogue-part catalogue-exercises">
      <summary>{t.exercises}</summary>
      <ul>
        {EXERCISES_2025.map(({ page, lab: id }) => {
          const lab = labs.find((each) => each.id === id);
          return lab && <LabRow key={id} lab={lab} page={page} mark={courseMarkOf(marks, id)} language={language} />;
        })}
      </ul>
    </details>
  );
}
