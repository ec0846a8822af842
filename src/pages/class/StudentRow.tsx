import { useState } from 'react';
import { acceptableGrades } from '../../classroom/roster/claims';
import {
  type Goals,
  modeText,
  notesOf,
  type Row,
  type Standing,
  standingNames,
  toolsText,
  verdictOf,
} from '../../classroom/roster/roster';
import type { VerifiedResult } from '../../engine/class/check';
import type { Claim } from '../../engine/class/claim';
import { failureReport } from '../../lab/grading/failure-report';
import { useMessages } from '../messages';
import { useSettings } from '../shared/state/settings';
import { durationText } from '../shared/time-text';
import { GoalText } from '../shared/ui/GoalText';
import { GradeButtons } from './gradebook/ChangeGrade';
import { withdrawResults } from './live/added-results';
import { isFromServer, SECRET } from './live/secret';
import { classMessages } from './messages';
import { ResultChanges } from './ResultChanges';
import { SaveResult } from './SaveResult';
import { isSame, setSubmissions, useClass } from './state';

export const STANDINGS = {
  passed: ['✓', 'is-good'],
  open: ['○', 'is-warn'],
  unverified: ['?', 'is-warn'],
  refused: ['✗', 'is-bad'],
  pending: ['…', 'is-warn'],
  begun: ['…', 'is-warn'],
  waiting: ['', ''],
} as const;
const VERDICTS = { met: '✓', unmet: '○', unsettled: '…' };

export const useStandingNames = (isExam = false): Record<Standing, string> =>
  standingNames(
    useSettings((settings) => settings.language),
    isExam,
  );

export function StandingMark({ standing, isExam }: { standing: Standing; isExam?: boolean }) {
  const [mark, className] = STANDINGS[standing];
  return (
    <span className={className}>
      <span aria-hidden="true">{mark}</span> {useStandingNames(isExam)[standing]}
    </span>
  );
}

/** One result. Clicking its name shows the details of the replay. */
export function StudentRow({
  row,
  goals,
  hasModes,
  hasTools,
}: {
  row: Row;
  goals: Goals;
  hasModes: boolean;
  hasTools: boolean;
}) {
  const words = useMessages(classMessages);
  const language = useSettings((settings) => settings.language);
  const { lab, busy, submissions, stopped } = useClass();
  const [open, setOpen] = useState(false);
  const { submission, name, standing } = row;
  const { verified, recorded, source, label } = submission;
  const score = row.grade ?? verified?.score;
  const points = score && `${row.isProvisional ? '≥ ' : ''}${score.points} / ${score.of}`;
  return (
    <>
      <tr data-source={source} data-standing={standing}>
        <th scope="row">
          <button type="button" aria-expanded={open} title={source} onClick={() => setOpen(!open)}>
            {name || source}
          </button>
        </th>
        <td>
          <span className="status-wait">
            {busy.has(submission) && <span className="spinner" />}
            {row.superseded ? (
              words.notBest
            ) : (
              <StandingMark standing={standing} isExam={row.submission.sitting !== undefined} />
            )}
          </span>
        </td>
        <td>{row.superseded ? <s>{points}</s> : points}</td>
        {goals.map(({ id }) => {
          const judged = verdictOf(row, id);
          const claimed = recorded && Object.hasOwn(recorded.verdicts, id) ? recorded.verdicts[id] : undefined;
          return (
            <td key={id} className="roll-goal" data-verdict={judged?.verdict} title={judged?.reason[language]}>
              {judged && (
                <span role="img" aria-label={words.verdicts[judged.verdict]}>
                  {VERDICTS[judged.verdict]}
                </span>
              )}
              {claimed && (
                <span role="img" aria-label={words.unverifiedVerdict(words.verdicts[claimed])}>
                  ({VERDICTS[claimed]})
                </span>
              )}
            </td>
          );
        })}
        <td className={verified?.exam?.passed ? 'is-good' : 'is-bad'}>
          {verified?.exam && words.exam(verified.exam.passed)}
        </td>
        {hasModes && <td>{modeText(row, language)}</td>}
        {hasTools && <td>{toolsText(row)}</td>}
        <td
          className={`roll-notes ${row.copies.length > 0 || row.otherValues || row.hasNamesake || row.sittings ? 'is-warn' : ''}`}
        >
          {notesOf(row, language)}
        </td>
      </tr>
      {open && (
        <tr className="roll-detail">
          <td colSpan={goals.length + (hasModes ? 6 : 5) + Number(hasTools)}>
            <p hidden={!source}>
              {words.columns.source}: {source}
              {label && ` · ${words.columns.date}: ${new Date(label.date).toLocaleString(language)}`}
              {label && ` · Quorate ${label.release} · ${toolsText(row)}`}
            </p>
            {verified && lab && <ResultChanges files={lab.files} text={submission.text} />}
            {verified && <Replayed {...verified} goals={goals} />}
            {recorded && <AsRecorded {...recorded} goals={goals} />}
            {label && label.lab === lab?.id && (
              <GradeButtons
                person={row.person}
                lab={label.lab}
                grades={row.override ? [] : acceptableGrades([recorded])}
              />
            )}{' '}
            <SaveResult submission={submission} />{' '}
            {source && !(SECRET && isFromServer(source)) && (
              <button
                type="button"
                className="button"
                onClick={() => {
                  withdrawResults([submission]);
                  setSubmissions(
                    submissions.filter((each) => !isSame(each, submission)),
                    stopped,
                  );
                }}
              >
                {words.remove}
              </button>
            )}
          </td>
        </tr>
      )}
    </>
  );
}

export function Replayed({ verdicts, exam, steps, goals, ownGoals }: VerifiedResult & { goals: Goals }) {
  const t = useMessages(classMessages);
  const language = useSettings((settings) => settings.language);
  // A drawn paper numbers its tasks in its own way, so they go by their titles.
  const nameOf = (goal: string) =>
    ownGoals?.find(({ id }) => id === goal)?.text[language] ??
    String(goals.findIndex(({ id }) => id === goal) + 1 || goal);

  return (
    <>
      {verdicts.map(
        ({ goal, verdict, reason }) =>
          verdict !== 'met' && (
            <p key={goal}>
              <b>
                <GoalText text={nameOf(goal)} />
              </b>{' '}
              <GoalText text={reason[language]} />
            </p>
          ),
      )}
      {exam?.faults
        .filter(({ verdict }) => verdict === 'failed')
        .map((trial) => {
          const { headline, rest, test } = failureReport(trial, language);
          return (
            <p key={trial.id}>
              <b>{headline}</b> {rest} {test}
            </p>
          );
        })}
      <p>{t.observed}</p>
      <Steps steps={steps} />
    </>
  );
}

export function AsRecorded({ verdicts, steps, replayed, goals }: Claim & { goals: Goals }) {
  const words = useMessages(classMessages);
  if (replayed) return <Replayed {...replayed} goals={replayed.ownGoals ?? goals} />;

  const claims = Object.entries(verdicts).map(([goal, verdict]) => `${goal}: ${words.verdicts[verdict]}`);
  return (
    <>
      <p>
        <b>{words.columns.recorded}</b> {claims.join(' · ')}
      </p>
      <Steps steps={steps} />
    </>
  );
}

function Steps({ steps }: Pick<Claim, 'steps'>) {
  const words = useMessages(classMessages);
  const language = useSettings((settings) => settings.language);
  return (
    <ol aria-label={words.steps}>
      {[...steps.entries()].map(([at, { time, machine, text }]) => (
        <li key={at}>
          <time>{durationText(time, language)}</time> <b>{machine ?? words.fault}</b> <span>{text}</span>
        </li>
      ))}
    </ol>
  );
}
