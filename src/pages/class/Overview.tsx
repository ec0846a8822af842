import { useMemo } from 'react';
import { useMessages } from '../messages';
import { download } from '../shared/files/download';
import { useSettings } from '../shared/state/settings';
import { GoalText } from './GoalText';
import { classMessages } from './messages';
import { csvOf, hurdlesOf, rollOf } from './roll';
import { StandingMark, StudentRow } from './StudentRow';
import { type ClassLab, isChecked, setPapers, stop, useClass } from './state';

/** Which goal holds people up, and who stands where. */
export function Overview({ lab }: { lab: ClassLab }) {
  const words = useMessages(classMessages);
  const language = useSettings((settings) => settings.language);
  const { papers, stopped } = useClass();
  const roll = useMemo(() => rollOf(papers), [papers]);
  const checked = papers.filter(isChecked).length;
  const { columns } = words;
  return (
    <>
      <div className="class-summary">
        <p role="status">
          {(['passed', 'open', 'refused'] as const).map((standing) => (
            <span key={standing}>
              <StandingMark standing={standing} />{' '}
              <b>{roll.filter((row) => row.standing === standing && !row.superseded).length}</b>
            </span>
          ))}
        </p>
        {checked < papers.length && (
          <>
            <progress aria-label={words.checking} value={checked} max={papers.length} />
            <button type="button" className="button" onClick={stopped ? () => setPapers(papers) : stop}>
              {stopped ? words.goOn : words.stop}
            </button>
          </>
        )}
        <button type="button" className="button" onClick={() => setPapers([])}>
          {words.clear}
        </button>
        <button
          type="button"
          className="button primary"
          onClick={() => download(`${lab.id}.csv`, csvOf(lab.goals, roll, language), 'text/csv')}
        >
          {words.csv}
        </button>
      </div>
      <ol className="class-card hurdles" aria-label={words.goals}>
        {hurdlesOf(lab.goals, roll).map(({ goal, met, of, held, reason }, at) => (
          <li key={goal.id} data-goal={goal.id}>
            <b>{at + 1}</b>
            <div>
              <GoalText text={goal.text[language]} /> {goal.level === 'extended' && <small>{words.extended}</small>}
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
              {lab.goals.map(({ id, text }, at) => (
                <th key={id} className="roll-goal" title={text[language]}>
                  {at + 1}
                </th>
              ))}
              <th>{columns.exam}</th>
              <th>{columns.notes}</th>
            </tr>
          </thead>
          <tbody>
            {roll.map((row) => (
              <StudentRow key={`${row.number} ${row.paper.source}`} row={row} goals={lab.goals} />
            ))}
          </tbody>
        </table>
      </div>
    </>
  );
}
