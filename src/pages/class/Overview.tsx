import { useMemo } from 'react';
import type { Gap } from '../../classroom/gradebook/gradebook';
import { gradebookMessages } from '../../classroom/gradebook/messages';
import { csvOf } from '../../classroom/roster/csv';
import { isDue, needsRetry, retried } from '../../classroom/roster/pending';
import { countGradedByEarlierGoals, goalColumnsOf, goalSummaryOf, namesTools } from '../../classroom/roster/roster';
import { useMessages } from '../messages';
import { download } from '../shared/files/download';
import { useSettings } from '../shared/state/settings';
import { GoalText } from '../shared/ui/GoalText';
import { Causes } from './causes/Causes';
import type { ClassLab } from './checkers';
import { DeleteButton } from './DeleteButton';
import { ExportButton } from './gradebook/ExportButton';
import { labRoster } from './gradebook/lab-roster';
import { useRecords } from './gradebook/records';
import { SECRET } from './live/secret';
import { classMessages } from './messages';
import { StandingMark, StudentRow } from './StudentRow';
import { setSubmissions, stop, useClass } from './state';
import { TopicTable } from './TopicTable';

const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ';

/** For the goals of drawn papers, where a number would be taken for that of a task. */
const columnLetters = (at: number): string =>
  (at < ALPHABET.length ? '' : columnLetters(Math.floor(at / ALPHABET.length) - 1)) + ALPHABET[at % ALPHABET.length];

/** The class's totals, a summary for each goal, and the table of results. */
export function Overview({ lab }: { lab: ClassLab }) {
  const words = useMessages(classMessages);
  const language = useSettings((settings) => settings.language);
  const { submissions, stopped } = useClass();
  const records = useRecords((state) => state.records);
  const roster = useMemo(() => labRoster(lab.id, submissions, records), [lab.id, submissions, records]);
  const checked = submissions.filter((submission) => !isDue(submission)).length;
  const { columns } = words;
  const goals = goalColumnsOf(lab.goals, roster);
  const isDrawn = goals !== lab.goals;
  const markOf = (at: number) => (isDrawn ? columnLetters(at) : at + 1);
  const hasTools = namesTools(roster);
  const gradedEarlier = countGradedByEarlierGoals(roster);
  const saveCsv = (gap?: Gap) => {
    const rows = labRoster(lab.id, useClass.getState().submissions);
    download(
      `${lab.id}.csv`,
      csvOf(
        goalColumnsOf(lab.goals, rows),
        rows,
        language,
        lab.topics,
        lab.hasModes,
        gap && gradebookMessages[language][gap],
      ),
      'text/csv',
    );
  };
  return (
    <>
      <div className="class-summary">
        <p role="status">
          {(['passed', 'open', 'unverified', 'refused', 'pending'] as const).map((standing) => (
            <span key={standing}>
              <StandingMark standing={standing} isExam={roster.some(({ submission }) => submission.sitting)} />{' '}
              <b>{roster.filter((row) => row.standing === standing && !row.superseded).length}</b>
            </span>
          ))}
        </p>
        {checked < submissions.length && (
          <>
            <progress aria-label={words.checking} value={checked} max={submissions.length} />
            <button type="button" className="button" onClick={stopped ? () => setSubmissions(submissions) : stop}>
              {stopped ? words.goOn : words.stop}
            </button>
          </>
        )}
        {submissions.some(needsRetry) && (
          <button type="button" className="button" onClick={() => setSubmissions(submissions.map(retried))}>
            {words.retry}
          </button>
        )}
        {/* The class file keeps its results, and the gradebook must agree with it. */}
        {!SECRET && <DeleteButton label={words.clear} warning={words.clearText} onDelete={() => setSubmissions([])} />}
        <ExportButton
          outstanding={() => ({ waiting: stopped ? 0 : useClass.getState().submissions.filter(isDue).length })}
          save={saveCsv}
        />
      </div>
      <Causes lab={lab.id} />
      {gradedEarlier > 0 && <p className="is-warn">{words.earlierGoals(gradedEarlier)}</p>}
      {lab.topics.length > 0 && <TopicTable topics={lab.topics} roster={roster} />}
      <ol className="class-card hurdles" aria-label={words.goals}>
        {goalSummaryOf(goals, roster).map(({ goal, met, of, held, reason }, at) => (
          <li key={goal.id} data-goal={goal.id}>
            <b>{markOf(at)}</b>
            <div>
              <GoalText text={goal.text[language]} />{' '}
              {goal.level === 'extended' && lab.passMark === undefined && <small>{words.extended}</small>}
              {reason && (
                <p>
                  <span className="is-warn">{words.held(held.length)}</span> {held.join(', ')} ·{' '}
                  <GoalText text={reason[language]} />
                </p>
              )}
            </div>
            <progress aria-hidden="true" value={met} max={of || 1} />
            <span>{words.met(met, of)}</span>
          </li>
        ))}
      </ol>
      <div className="class-card">
        <table className="roll" aria-label={words.students}>
          <thead>
            <tr>
              <th>{columns.name}</th>
              <th>{columns.standing}</th>
              <th>{columns.points}</th>
              {goals.map(({ id, text }, at) => (
                <th key={id} className="roll-goal" title={text[language]}>
                  {markOf(at)}
                </th>
              ))}
              <th>{words.test}</th>
              {lab.hasModes && <th>{columns.mode}</th>}
              {hasTools && <th>{columns.tools}</th>}
              <th>{columns.notes}</th>
            </tr>
          </thead>
          <tbody>
            {roster.map((row) => (
              <StudentRow
                key={`${row.number} ${row.submission.source}`}
                row={row}
                goals={goals}
                hasModes={lab.hasModes}
                hasTools={hasTools}
              />
            ))}
          </tbody>
        </table>
      </div>
    </>
  );
}
