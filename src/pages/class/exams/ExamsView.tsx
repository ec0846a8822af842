import { lazy, useState } from 'react';
import type { ExamOverview } from '../../../classroom/sittings/overview';
import { LabError } from '../../../lab/format/problem';
import { useMessages, useTranslate } from '../../messages';
import { useHasEntries } from '../gradebook/entry-store';
import { showFailure } from '../state';
import { addExam } from './add-exam';
import { ExamScreen } from './ExamScreen';
import { isTimed, runningIn } from './exam-state';
import { examMessages } from './messages';
import type { CreatedExam } from './NewExam';
import { useExamsOverview } from './overview';
import '../live/live.css';
import './exams.css';

const NewExam = lazy(() => import('./NewExam'));

/** Shows one of the class's exams, or the form for a new one. */
export default function ExamsView() {
  const words = useMessages(examMessages);
  const overview = useExamsOverview();
  const hasEntries = useHasEntries();
  const [chosen, choose] = useState<string>();
  const [step, setStep] = useState<'viewing' | 'creating' | 'saving'>('viewing');
  if (!overview) return null;

  function create(exam: CreatedExam): void {
    try {
      addExam(exam);
      choose(exam.id);
      setStep('saving');
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      showFailure(error);
    }
  }

  const { exams, now } = overview;
  const found = exams.find(({ lab }) => lab === chosen);
  const titles = exams.flatMap(({ title }) => Object.values(title));
  if (step === 'creating') return <NewExam titles={titles} create={create} cancel={() => setStep('viewing')} />;
  if (step === 'saving' && !found)
    return (
      <p role="status" className="status-wait">
        <span className="spinner" /> {words.newExam.saving}
      </p>
    );

  const exam = found ?? exams.find((each) => runningIn(each, now)) ?? exams.find(isTimed) ?? exams[0];
  // The screen must not turn to another exam when the last student finishes.
  if (exam && !found) choose(exam.lab);

  return (
    <>
      <div className={exam ? 'class-buttons' : 'class-empty exam-none'}>
        {!exam && <p>{words.none}</p>}
        {exams.length > 1 && <ExamChoice exams={exams} chosen={exam?.lab} choose={choose} />}
        <button
          type="button"
          className={exam ? 'button' : 'button primary large'}
          // A course made now would replace the one that the server is about to send.
          disabled={!hasEntries}
          onClick={() => setStep('creating')}
        >
          {words.newExam.heading}
        </button>
      </div>
      {exam && <ExamScreen key={exam.lab} exam={exam} now={now} />}
    </>
  );
}

interface ChoiceProps {
  readonly exams: readonly ExamOverview[];
  readonly chosen?: string;
  readonly choose: (lab: string) => void;
}

function ExamChoice({ exams, chosen, choose }: ChoiceProps) {
  const words = useMessages(examMessages);
  const translate = useTranslate();
  const nameOf = ({ lab, title }: ExamOverview) => {
    const isShared = exams.some((other) => other.lab !== lab && translate(other.title) === translate(title));
    return isShared ? `${translate(title)} (${lab})` : translate(title);
  };

  return (
    <select
      className="exam-choice"
      aria-label={words.exam}
      value={chosen}
      onChange={({ target }) => choose(target.value)}
    >
      {exams.map((exam) => (
        <option key={exam.lab} value={exam.lab}>
          {nameOf(exam)}
        </option>
      ))}
    </select>
  );
}
