import { useEffect, useRef } from 'react';
import type { LabView } from '../../../engine/views/view';
import { scoreOf, topicScores } from '../../../lab/grading/score';
import { useMessages, useTranslate } from '../../messages';
import { act } from '../../shared/state/actions';
import { HAND_IN, openExtra } from '../dock/extras';
import { scoreMessages } from './score-messages';
import './score-card.css';

/** The total, the pass mark and the points for each topic. */
export default function ScoreCard({ lab }: { lab: LabView }) {
  const t = useMessages(scoreMessages);
  const translate = useTranslate();
  const { goals, verdicts, trials, exam, passMark, gradeAfterRestart } = lab;
  const { points, of, passed } = scoreOf(goals, verdicts, trials, exam, passMark);
  const topics = topicScores(lab, verdicts);
  const card = useRef<HTMLElement>(null);
  // The student is at the end of the tasks when the score appears above them.
  useEffect(() => void card.current?.parentElement?.scrollTo(0, 0), []);
  return (
    <section ref={card} className="score-card" aria-label={t.score} data-passed={passed}>
      <p className="score-total" role="status">
        <b>
          {points} / {of}
        </b>
        {(passed || lab.isOver) && (
          <b className={passed ? 'exam-passed' : 'exam-failed'}>{passed ? t.passed : t.failed}</b>
        )}
        {passMark !== undefined && <span>{t.passMark(passMark)}</span>}
      </p>
      {topics.length > 0 && (
        <table>
          <tbody>
            {topics.map(({ id, title, points, of }) => (
              <tr key={id} data-topic={id}>
                <th scope="row">{translate(title)}</th>
                <td>
                  <progress aria-hidden="true" value={points} max={of || 1} />
                </td>
                <td>
                  {points} / {of}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {gradeAfterRestart && (
        <>
          <p className="exam-text">{t.restarted}</p>
          <button type="button" className="button" onClick={act.reset}>
            {t.again}
          </button>{' '}
          <button type="button" className="button" onClick={() => openExtra('hand-in')}>
            {translate(HAND_IN)}
          </button>
        </>
      )}
    </section>
  );
}
