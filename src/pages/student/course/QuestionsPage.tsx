import { Suspense, useEffect, useState } from 'react';
import { entryOf } from '../../../kernel/records';
import { useMessages, useTranslate } from '../../messages';
import { NextStep } from '../next/NextStep';
import { QUESTIONS_KEY } from '../next/repetition';
import { PAGES } from '../pages';
import { courseMessages } from './messages';
import { recordStep, useProgress } from './progress';
import { QuestionCard } from './QuestionCard';
import { cancelScenarios } from './scenario-worker';
import { dueQuestions, reviewQueue } from './statistics';
import { whenText } from './when-text';
import './course.css';
import './chapter-text.css';

/** A few questions that are due, one at a time, and then the next step. */
export default function QuestionsPage() {
  const t = useMessages(courseMessages).again;
  const translate = useTranslate();
  const progress = useProgress();
  // An answered question is no longer due, but must stay on screen until the learner moves on.
  const newRound = () => ({ questions: dueQuestions(progress, Date.now()), at: 0 });
  const [{ questions, at }, setRound] = useState(newRound);
  useEffect(() => cancelScenarios, []);
  const question = questions[at];
  const isAnswered = question && entryOf(progress.cards, question.id)?.due !== question.due;
  const onward = at + 1 < questions.length ? t.next : t.finish;
  const [upcoming] = reviewQueue(progress);

  const moveOn = () => {
    recordStep(QUESTIONS_KEY);
    setRound({ questions, at: at + 1 });
  };

  return (
    <div className="site-content session">
      <h1>{translate(PAGES.session.title)}</h1>
      {question ? (
        <div className="course">
          <p className="course-note" role="status">
            {t.position(at + 1, questions.length)} ·{' '}
            <a href={`#course=${question.entry.id}`}>{translate(question.entry.title)}</a>
          </p>
          <Suspense key={question.id} fallback={<span className="spinner" />}>
            <QuestionCard entry={question.entry} id={question.id} />
          </Suspense>
          <button type="button" className={isAnswered ? 'button primary' : 'button'} onClick={moveOn}>
            {isAnswered ? onward : t.skip}
          </button>
        </div>
      ) : upcoming && upcoming.due <= Date.now() ? (
        <button type="button" className="button" onClick={() => setRound(newRound())}>
          {t.more}
        </button>
      ) : (
        <p className="site-lead">{upcoming ? t.noneDue(whenText(upcoming.due)) : t.noCards}</p>
      )}
      {!question && <NextStep />}
    </div>
  );
}
