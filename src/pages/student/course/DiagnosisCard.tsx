import { type SyntheticEvent, useId, useState } from 'react';
import type { Diagnosis } from '../../../course/schema';
import { useMessages, useTranslate } from '../../messages';
import { InlineCode } from '../../shared/ui/InlineCode';
import { AnnotatedOutput } from './AnnotatedOutput';
import { courseMessages } from './messages';
import { NextReview } from './NextReview';
import { recordAnswer } from './progress';

/** A question about real output. After the answer, the explanation appears at the line that gives it away. */
export function DiagnosisCard({ question, output }: { question: Diagnosis; output: string }) {
  const t = useMessages(courseMessages);
  const translate = useTranslate();
  const name = useId();
  const { id, show, ask, choices, evidence } = question;
  // The file lists the correct choice first. Alphabetical order hides that, and is the same on every visit.
  const sorted = choices.toSorted((a, b) => a.en.localeCompare(b.en, 'en'));
  const [chosen, setChosen] = useState<(typeof choices)[number]>();
  const [isAnswered, setAnswered] = useState(false);
  const isRight = chosen === choices[0];
  const check = (event: SyntheticEvent) => {
    event.preventDefault();
    if (isAnswered) return;
    recordAnswer(id, 0, isRight);
    setAnswered(true);
  };
  return (
    <section className="course-card" data-diagnosis={id}>
      <pre>{show}</pre>
      <AnnotatedOutput output={output} notes={isAnswered ? [evidence] : []} />
      <form onSubmit={check}>
        <fieldset className="course-choices">
          <legend>
            <InlineCode text={translate(ask)} />
          </legend>
          {sorted.map((choice) => (
            <label key={choice.en}>
              <input
                type="radio"
                name={name}
                onChange={() => {
                  setChosen(choice);
                  setAnswered(false);
                }}
              />
              <span>
                <InlineCode text={translate(choice)} />
              </span>
            </label>
          ))}
        </fieldset>
        <button type="submit" className="button primary" disabled={!chosen}>
          {t.check}
        </button>
      </form>
      <output>
        {isAnswered && (
          <span className="course-verdict" data-right={isRight}>
            <strong>{isRight ? t.right : t.wrong}</strong>
            {t.seeEvidence}
          </span>
        )}
      </output>
      <NextReview id={id} />
    </section>
  );
}
