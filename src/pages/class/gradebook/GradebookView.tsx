import { labs } from 'virtual:labs';
import { useEffect, useMemo, useState } from 'react';
import { gradebookCsv, gradebookOf } from '../../../classroom/gradebook/gradebook';
import { GradebookError } from '../../../classroom/gradebook/messages';
import { isDue, needsRetry } from '../../../classroom/roster/pending';
import { refusalText } from '../../../classroom/roster/refusal-messages';
import { inBoth, type Translated } from '../../../text/translated';
import { useMessages } from '../../messages';
import { download } from '../../shared/files/download';
import { useSettings } from '../../shared/state/settings';
import { FileButton } from '../Inputs';
import { classMessages } from '../messages';
import { takeResults } from '../result-files';
import { showFailure } from '../state';
import { useCourse } from './course';
import { entriesIn } from './entry-store';
import { openRoster, restoreBackup, saveBackup } from './files';
import { fileStrayResults, removeRows } from './filing';
import { GradebookTable } from './GradebookTable';
import { currentSubmission, gradeInBackground, retryPending } from './grading';
import { bookMessages } from './messages';
import { useRecords } from './records';
import { storedLabs } from './tables';
import './gradebook.css';

function useGradebook() {
  const records = useRecords((state) => state.records);
  const course = useCourse();
  return useMemo(() => {
    const tables = storedLabs([...records.values()]);
    const rows = [...records.values()].filter((record) => 'table' in record);
    const submissions = rows.map((row) => currentSubmission(row, tables));
    const gradebook = gradebookOf(submissions, entriesIn(records), course, [...tables.map(({ lab }) => lab), ...labs]);
    const unknown = gradebook.columns.filter(({ isUnknown }) => isUnknown).map(({ id }) => id);
    return {
      gradebook,
      unknown,
      title: course?.title,
      unreadable: rows.filter(({ submission }) => !submission.label && submission.refused),
      canRetry: submissions.some(needsRetry),
      waiting: submissions.filter((each) => isDue(each) && !unknown.includes(each.label?.lab ?? '')).length,
    };
  }, [records, course]);
}

/** Students by activities, from the results of every lab. */
export default function GradebookView() {
  const [words, general] = [useMessages(bookMessages), useMessages(classMessages)];
  const language = useSettings((settings) => settings.language);
  const saving = useRecords((state) => state.saving);
  const { gradebook, title, unknown, unreadable, waiting, canRetry } = useGradebook();
  const [problem, setProblem] = useState<Translated | null>(null);
  useEffect(() => void fileStrayResults().catch(showFailure).then(gradeInBackground), []);
  const reading = (read: (file: File) => Promise<void>) => (files: File[]) => {
    setProblem(null);
    read(files[0] as File).catch((error) =>
      error instanceof GradebookError ? setProblem(error.text) : showFailure(error),
    );
  };
  const [isSaving, setSaving] = useState(false);
  const backUp = async () => {
    setProblem(null);
    setSaving(true);
    const isComplete = await saveBackup().catch(showFailure);
    if (isComplete === false) setProblem(inBoth((each) => bookMessages[each].partialBackup));
    setSaving(false);
  };
  return (
    <>
      <div className="class-toolbar" data-saving={saving}>
        <h2>{title?.[language] ?? general.views.gradebook}</h2>
        <span role="status" className="status-wait">
          {waiting > 0 && <span className="spinner" />} {waiting > 0 && words.grading(waiting)}
        </span>
        {canRetry && (
          <button type="button" className="button" onClick={retryPending}>
            {general.retry}
          </button>
        )}
        <FileButton name="roster" label={words.roster} take={reading(openRoster)} single />
        <FileButton name="work" label={general.files} take={takeResults} />
        <FileButton name="backup" label={words.restore} take={reading(restoreBackup)} single />
        <button type="button" className="button" disabled={isSaving} onClick={() => void backUp()}>
          {isSaving && <span className="spinner" />} {words.backup}
        </button>
        <button
          type="button"
          className="button primary"
          onClick={() => download('gradebook.csv', gradebookCsv(gradebook, language), 'text/csv')}
        >
          {general.csv}
        </button>
      </div>
      {problem && (
        <p role="alert" className="class-card class-problems">
          {problem[language]}
        </p>
      )}
      {unknown.length > 0 && <p className="class-card class-problems">{words.unknown(unknown.join(', '))}</p>}
      {unreadable.length > 0 && (
        <div className="class-card class-problems">
          <p role="alert">
            {unreadable
              .map(({ submission: { source, refused } }) => `${source}: ${refused && refusalText(refused, language)}`)
              .join('\n')}
          </p>
          <button type="button" className="button" onClick={() => void removeRows(unreadable)}>
            {words.dismiss}
          </button>
        </div>
      )}
      {gradebook.rows.length > 0 ? <GradebookTable {...gradebook} /> : <p className="class-empty">{words.empty}</p>}
    </>
  );
}
