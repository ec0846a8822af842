import { useRef, useState } from 'react';
import type { Explainer } from '../../../course/schema';
import { entryOf } from '../../../kernel/records';
import { useMessages, useTranslate } from '../../messages';
import { InlineCode } from '../../shared/ui/InlineCode';
import { settingForTurn } from './cards';
import { courseMessages } from './messages';
import { NextReview } from './NextReview';
import { recordAnswer, useProgress } from './progress';
import { Trial } from './Trial';

/** Presents an explainer as a question: the setting is fixed, and the student predicts the result. */
export function PredictionCard({ explainer }: { explainer: Explainer }) {
  const t = useMessages(courseMessages);
  const translate = useTranslate();
  const { id, story, knob, settings } = explainer;
  const card = useProgress(({ cards }) => entryOf(cards, id));
  const [turn, setTurn] = useState(card?.turn ?? 0);
  const [isAnswered, setAnswered] = useState(false);
  const given = useRef<HTMLParagraphElement>(null);
  const setting = settingForTurn(settings, turn);
  const another = () => {
    setTurn(turn + 1);
    setAnswered(false);
    given.current?.focus();
  };
  return (
    <section className="course-card" data-question={id}>
      <p>
        <InlineCode text={translate(story)} />
      </p>
      <p ref={given} tabIndex={-1} className="course-given">
        {translate(knob)}: <code>{setting.value || t.nothing}</code>
      </p>
      <Trial
        key={turn}
        explainer={explainer}
        setting={setting}
        isQuestion
        onEnd={(right) => {
          recordAnswer(id, turn, right === true);
          setAnswered(true);
        }}
      />
      <NextReview id={id} />
      {isAnswered && (
        <button type="button" className="button" onClick={another}>
          {t.another}
        </button>
      )}
    </section>
  );
}
