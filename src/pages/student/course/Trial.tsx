import { type SyntheticEvent, useState } from 'react';
import type { Film } from '../../../engine/labs/explainer-frames';
import { agrees } from '../../../lab/course/answers';
import type { Explainer, Setting } from '../../../lab/course/schema';
import { stepsOf } from '../../../lab/course/steps';
import { useMessages, useTranslate } from '../../messages';
import { AnswerField, readingText } from './AnswerField';
import { cancelFilms, orderFilm } from './films';
import { courseMessages } from './messages';
import { Player } from './Player';
import { stepText } from './shots';

const YEAR_SECONDS = 365 * 86_400;

interface Props {
  readonly explainer: Explainer;
  readonly setting: Setting;
  /** It takes an answer, and is judged at once; else the result waits for the end of the film. */
  readonly isQuestion?: boolean;
  /** Called once, when the result is shown. `right` is null without an answer. */
  readonly onEnd: (right: boolean | null, result: string) => void;
}

/** One setting of an explainer: what the learner expects, the run, and what came of it. */
export function Trial({ explainer, setting, isQuestion = false, onEnd }: Props) {
  const words = useMessages(courseMessages);
  const translate = useTranslate();
  const [answer, setAnswer] = useState<string | null>(null);
  const [isRunning, setRunning] = useState(false);
  const [film, setFilm] = useState<Film | null>(null);
  const [trouble, setTrouble] = useState<string | null>(null);
  const [verdict, setVerdict] = useState<{ right: boolean | null; reading: string } | null>(null);
  const { gauge, prepare, play, question } = explainer;

  const run = (event: SyntheticEvent) => {
    event.preventDefault();
    if (isRunning) return;
    setRunning(true);
    setTrouble(null);
    orderFilm({ explainer, knob: setting.value })
      .then(setFilm, (error: Error) => setTrouble(error.message))
      .finally(() => setRunning(false));
  };
  const end = ({ reading }: Film) => {
    if (verdict) return;
    const right = answer === null ? null : agrees(gauge, answer, reading);
    setVerdict({ right, reading });
    onEnd(right, readingText(gauge, reading, words));
  };

  return (
    <>
      <details>
        <summary>{words.script}</summary>
        <pre>{stepsOf(`${prepare}\n${play}`, setting.value).map((step) => `${stepText(step, words)}\n`)}</pre>
      </details>
      <form onSubmit={run}>
        <fieldset disabled={isRunning || film !== null}>
          <legend>
            {!isQuestion && <span className="course-note">{words.predict} </span>}
            {translate(question)}
          </legend>
          <AnswerField explainer={explainer} answer={answer} onChange={setAnswer} />
        </fieldset>
        {!film && (
          <div className="course-controls">
            <button type="submit" className="button primary" disabled={isQuestion && answer === null}>
              {isRunning ? words.running : isQuestion ? words.check : words.run}
            </button>
            {isRunning && (
              <button type="button" className="quiet-button" onClick={cancelFilms}>
                <span className="spinner" /> {words.cancel}
              </button>
            )}
          </div>
        )}
      </form>
      {trouble !== null && (
        <p role="alert" className="is-bad">
          {words.failed} <code>{trouble}</code>
        </p>
      )}
      {film && <Player film={film} fromEnd={isQuestion} onEnd={() => end(film)} />}
      <output>{verdict && <Verdict {...verdict} explainer={explainer} setting={setting} />}</output>
    </>
  );
}

const bringIntoSight = (element: HTMLElement | null) => {
  if (element?.closest('.course-card')?.contains(document.activeElement)) element.scrollIntoView({ block: 'nearest' });
};

function Verdict(props: Pick<Props, 'explainer' | 'setting'> & { right: boolean | null; reading: string }) {
  const words = useMessages(courseMessages);
  const translate = useTranslate();
  const { right, reading, setting } = props;
  const { gauge } = props.explainer;
  const times = gauge.kind === 'seconds' && gauge.yearly;
  return (
    <span ref={bringIntoSight} className="course-verdict" data-right={right}>
      <strong>
        {right !== null && (right ? words.right : words.wrong)} {words.result} {readingText(gauge, reading, words)}
        {times && ` (${words.yearly(times, (100 - (100 * times * Number(reading)) / YEAR_SECONDS).toFixed(4))})`}
      </strong>
      {translate(setting.because)}
    </span>
  );
}
