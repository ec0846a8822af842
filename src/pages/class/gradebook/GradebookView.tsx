import { useEffect, useState } from 'react';
import { gradebookCsv } from '../../../classroom/gradebook/gradebook';
import { GradebookError } from '../../../classroom/gradebook/messages';
import type { ConfirmRename } from '../../../classroom/gradebook/replace-roster';
import { refusalText } from '../../../classroom/roster/refusal-messages';
import { inBoth, type Translated } from '../../../text/translated';
import { useMessages } from '../../messages';
import { download } from '../../shared/files/download';
import { useSettings } from '../../shared/state/settings';
import { Causes } from '../causes/Causes';
import { FileButton } from '../Inputs';
import { withdrawResults } from '../live/added-results';
import { classMessages } from '../messages';
import { takeResults } from '../result-files';
import { showFailure } from '../state';
import { ChangedGrades } from './ChangedGrades';
import { currentGradebook, useGradebook } from './current-gradebook';
import { ExportButton } from './ExportButton';
import { openRoster, restoreBackup, saveBackup } from './files';
import { fileStrayResults, removeRows, strayRows, unfiledResults } from './filing';
import { GradebookTable } from './GradebookTable';
import { gradeInBackground, retryPending } from './grading';
import { unreadLabs } from './lab-reading';
import { bookMessages } from './messages';
import { useRecords } from './records';
import './gradebook.css';

/** Students by activities, from the results of every lab. */
export default function GradebookView() {
  const [words, general] = [useMessages(bookMessages), useMessages(classMessages)];
  const language = useSettings((settings) => settings.language);
  const saving = useRecords((state) => state.saving);
  const { gradebook, title, selfTimed, unknown, unreadable, waiting, canRetry } = useGradebook();
  const [problem, setProblem] = useState<Translated | null>(null);
  // The open lab's workers may find a result of another lab at any time.
  const hasStrays = strayRows().length > 0;
  useEffect(
    () => void (hasStrays ? fileStrayResults().catch(showFailure) : Promise.resolve()).then(gradeInBackground),
    [hasStrays],
  );
  const reading = (read: (file: File) => Promise<void>) => (files: File[]) => {
    setProblem(null);
    read(files[0] as File).catch((error) =>
      error instanceof GradebookError ? setProblem(error.text) : showFailure(error),
    );
  };
  const confirmRename: ConfirmRename = (rename) => confirm(words.isSameStudent(rename));
  const takeRoster = async (file: File) => {
    const skipped = await openRoster(file, confirmRename);
    if (skipped.length > 0) setProblem(inBoth((each) => bookMessages[each].skipped(skipped)));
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
          {waiting > 0 && <span className="spinner" />} {waiting > 0 && general.toGrade(waiting)}
        </span>
        {canRetry && (
          <button type="button" className="button" onClick={retryPending}>
            {general.retry}
          </button>
        )}
        <FileButton name="roster" label={words.roster} take={reading(takeRoster)} single />
        <FileButton name="work" label={general.files} take={takeResults} />
        <FileButton
          name="backup"
          label={words.restore}
          take={reading((file) => restoreBackup(file, confirmRename))}
          single
        />
        <button type="button" className="button" disabled={isSaving} onClick={() => void backUp()}>
          {isSaving && <span className="spinner" />} {words.backup}
        </button>
        <ExportButton
          outstanding={() => ({
            waiting: currentGradebook().waiting,
            isReading: unfiledResults().length > 0 || strayRows().length > 0 || unreadLabs().length > 0,
          })}
          save={(gap) => download('gradebook.csv', gradebookCsv(currentGradebook(gap).gradebook, language), 'text/csv')}
        />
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
          <button
            type="button"
            className="button"
            onClick={() => {
              withdrawResults(unreadable.map(({ submission }) => submission));
              void removeRows(unreadable);
            }}
          >
            {words.dismiss}
          </button>
        </div>
      )}
      {selfTimed.map((lab) => (
        <p key={lab.id}>
          {lab.title[language]}: {general.selfTimed}
        </p>
      ))}
      <Causes />
      {gradebook.rows.length > 0 ? <GradebookTable {...gradebook} /> : <p className="class-empty">{words.empty}</p>}
      <ChangedGrades gradebook={gradebook} />
    </>
  );
}
