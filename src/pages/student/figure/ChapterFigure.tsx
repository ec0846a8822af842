import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { isCorrectAnswer } from '../../../course/answers';
import type { Explainer } from '../../../course/schema';
import type { FigureMoment } from '../../../engine/figures/figure-run';
import { entryOf } from '../../../kernel/records';
import type { Millis } from '../../../world/time';
import { useTranslate } from '../../messages';
import { InlineCode } from '../../shared/ui/InlineCode';
import { settingForTurn } from '../course/cards';
import { NextReview } from '../course/NextReview';
import { recordAnswer, useProgress } from '../course/progress';
import { Caption, type Verdict } from './Caption';
import { ExplainerView } from './ExplainerView';
import { Prediction } from './Prediction';
import { runInBackground } from './run-queue';
import { useFigure } from './use-figure';

interface Props {
  readonly explainer: Explainer;
  /** It is looked up from a lab, so it begins with a stop that needs no prediction. */
  readonly isReference?: boolean;
  /** It is asked again, apart from its chapter. The knob is locked until the answer. */
  readonly isReview?: boolean;
  /** Goes on from a moment in the terminal. Without it, that isn't offered. */
  readonly onTerminal?: (moment: FigureMoment) => void;
}

/**
 * An experiment in a chapter's text, which is also one of its questions. One stop of the knob stays covered until the
 * reader has predicted its result. The others can be played at any time.
 */
export function ChapterFigure({ explainer, isReference = false, isReview = false, onTerminal }: Props) {
  const translate = useTranslate();
  const { id, gauge, settings } = explainer;
  const result = useRef<HTMLDivElement>(null);

  const card = useProgress(({ cards }) => entryOf(cards, id));
  const [isAsked] = useState(isReview || !card);
  const [turn] = useState(card?.turn ?? 0);
  const [answer, setAnswer] = useState<string>();
  const [verdict, setVerdict] = useState<Verdict>();

  const asked = settingForTurn(settings, turn).value;
  const covered = isAsked && answer === undefined ? asked : undefined;
  const firstFree = settings.find(({ value }) => value !== covered)?.value ?? asked;
  const figure = useFigure(explainer, { initial: isAsked && !isReference ? asked : firstFree, covered });

  // The answer is compared with the reader's own run, which may still be on its way.
  const reading = answer !== undefined && !verdict && figure.value === asked ? figure.run?.reading : undefined;
  const grade = useEffectEvent((measured: string) => {
    const isRight = isCorrectAnswer(gauge, answer ?? '', measured);
    recordAnswer(id, turn, isRight);
    setVerdict({ value: asked, answer: answer ?? '', isRight });
  });
  useEffect(() => {
    if (reading !== undefined) grade(reading);
  }, [reading]);

  const gradeAfterLeaving = useEffectEvent(() => {
    if (answer === undefined || verdict) return;

    runInBackground({ explainer, value: asked }, (run) =>
      recordAnswer(id, turn, isCorrectAnswer(gauge, answer, run.reading)),
    );
  });
  useEffect(() => () => gradeAfterLeaving(), []);

  /** The control that had the focus is about to be hidden. */
  const focusNext = (find: () => HTMLElement | null | undefined) =>
    requestAnimationFrame(() => find()?.focus({ preventScroll: true }));

  const submit = (given: string) => {
    setAnswer(given);
    figure.play();
    focusNext(() => result.current);
  };

  const skip = () => {
    figure.turnTo(firstFree);
    focusNext(() => figure.ref.current?.querySelector('[role=slider], input:checked, input[type=range]'));
  };

  const open = (position: Millis) => onTerminal?.({ explainer, value: figure.value, position });
  const isUngraded = answer !== undefined && !verdict;

  return (
    <div className="chapter-figure" data-question-id={id}>
      <p>
        <InlineCode text={translate(explainer.story)} />
      </p>

      <ExplainerView
        figure={figure}
        isKnobLocked={isUngraded || (isReview && figure.isCovered)}
        onOpen={onTerminal && open}
      />

      <Caption
        ref={result}
        figure={figure}
        verdict={verdict}
        prediction={
          isAsked && <Prediction explainer={explainer} onAnswer={submit} onSkip={isReview ? undefined : skip} />
        }
      />

      {isReview && verdict && <NextReview id={id} />}
    </div>
  );
}
