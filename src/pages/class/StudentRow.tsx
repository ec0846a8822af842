import { useState } from 'react';
import type { Confirmed } from '../../engine/class/check';
import { useMessages } from '../messages';
import { useSettings } from '../shared/state/settings';
import { durationText } from '../shared/time-text';
import { GoalText } from './GoalText';
import { classMessages } from './messages';
import { notesOf, type Row, type Standing, verdictOf } from './roll';
import { type ClassLab, setPapers, useClass } from './state';

const STANDINGS = {
  passed: ['✓', 'is-good'],
  open: ['○', 'is-warn'],
  refused: ['✗', 'is-bad'],
  waiting: ['', ''],
} as const;
const VERDICTS = { met: '✓', unmet: '○', unsettled: '…' };

export function StandingMark({ standing }: { standing: Standing }) {
  const [mark, className] = STANDINGS[standing];
  return (
    <span className={className}>
      <span aria-hidden="true">{mark}</span> {useMessages(classMessages).standings[standing]}
    </span>
  );
}

/** One result; its name opens what the replay has shown. */
export function StudentRow({ row, goals }: { row: Row; goals: ClassLab['goals'] }) {
  const words = useMessages(classMessages);
  const language = useSettings((settings) => settings.language);
  const { busy, papers, stopped } = useClass();
  const [open, setOpen] = useState(false);
  const { paper, name, standing } = row;
  const { confirmed, source, label } = paper;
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
            {busy.has(paper) && <span className="spinner" />}
            <StandingMark standing={standing} />
          </span>
        </td>
        <td>{confirmed && `${confirmed.score.points} / ${confirmed.score.of}`}</td>
        {goals.map(({ id }) => {
          const judged = verdictOf(row, id);
          return (
            <td key={id} className="roll-goal" data-verdict={judged?.verdict} title={judged?.reason[language]}>
              {judged && (
                <span role="img" aria-label={words.verdicts[judged.verdict]}>
                  {VERDICTS[judged.verdict]}
                </span>
              )}
            </td>
          );
        })}
        <td className={confirmed?.exam?.passed ? 'is-good' : 'is-bad'}>
          {confirmed?.exam && words.exam(confirmed.exam.passed)}
        </td>
        <td className={`roll-notes ${row.twins.length > 0 || row.otherValues ? 'is-warn' : ''}`}>
          {notesOf(row, language)}
        </td>
      </tr>
      {open && (
        <tr className="roll-detail">
          <td colSpan={goals.length + 5}>
            <p>
              {words.columns.source}: {source}
              {label && ` · ${words.columns.date}: ${new Date(label.date).toLocaleString(language)}`}
            </p>
            {confirmed && <Replayed {...confirmed} />}
            <button
              type="button"
              className="button"
              onClick={() =>
                setPapers(
                  papers.filter((each) => each !== paper),
                  stopped,
                )
              }
            >
              {words.remove}
            </button>
          </td>
        </tr>
      )}
    </>
  );
}

function Replayed({ verdicts, exam, steps }: Confirmed) {
  const words = useMessages(classMessages);
  const language = useSettings((settings) => settings.language);
  return (
    <>
      {verdicts.map(
        ({ goal, verdict, reason }, at) =>
          verdict !== 'met' && (
            <p key={goal}>
              <b>{at + 1}</b> <GoalText text={reason[language]} />
            </p>
          ),
      )}
      {exam?.faults.map(
        ({ id, verdict, title, detail }) =>
          verdict === 'failed' && (
            <p key={id}>
              <b>{title[language]}</b> {detail[language]}
            </p>
          ),
      )}
      <ol aria-label={words.steps}>
        {[...steps.entries()].map(([at, { time, machine, text }]) => (
          <li key={at}>
            <time>{durationText(time, language)}</time> <b>{machine ?? words.fault}</b> <span>{text}</span>
          </li>
        ))}
      </ol>
    </>
  );
}
