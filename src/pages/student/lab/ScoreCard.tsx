import { useEffect } from 'react';
import type { LabView } from '../../../engine/view';
import { shownVerdicts } from '../../../lab/grading/display';
import { scoreOf, topicScores } from '../../../lab/grading/score';
import { useMessages, useTranslate } from '../../messages';
import { act } from '../../shared/state/actions';
import { useMayHandIn } from '../classroom/classroom';
import { EXTRAS } from '../dock/extras';
import { openExtra } from '../dock/panels';
import { OwnChanges } from '../finale/OwnChanges';
import { isChecking, isScoreKnown, standingVerdicts } from './goal-state';
import { scoreMessages } from './score-messages';
import { labText } from './scrolling';
import './score-card.css';

/** The total, the pass mark and the points for each topic. */
export default function ScoreCard({ lab }: { lab: LabView }) {
  const t = useMessages(scoreMessages);
  const translate = useTranslate();
  const { goals, trials, exam, passMark, gradeAfterRestart } = lab;
  const { points, of } = scoreOf(goals, shownVerdicts(lab), trials, exam);
  const { passed } = scoreOf(goals, standingVerdicts(lab), trials, exam, passMark);
  const topics = topicScores(lab, shownVerdicts(lab));
  const mayHandIn = useMayHandIn();
  // The student is at the end of the tasks when the score appears above them.
  useEffect(() => void labText()?.scrollTo(0, 0), []);

  // Finished work is graded again after a reload.
  if (lab.isOver ? !isScoreKnown(lab) : isChecking(lab)) return null;

  return (
    <section className="score-card" aria-label={t.score} data-passed={passed}>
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
          {!lab.hasTasks && <OwnChanges key={lab.id} isFinal />}
          <button type="button" className="button" onClick={act.reset}>
            {t.again}
          </button>{' '}
          {mayHandIn && (
            <button type="button" className="button" onClick={() => openExtra('hand-in')}>
              {translate(EXTRAS['hand-in'].title)}
            </button>
          )}
        </>
      )}
    </section>
  );
}
