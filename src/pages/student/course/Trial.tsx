import { type SyntheticEvent, useState } from 'react';
import type { ExplainerFrames } from '../../../engine/labs/explainer-frames';
import { isCorrectAnswer } from '../../../lab/course/answers';
import type { Explainer, Setting } from '../../../lab/course/schema';
import { stepsOf } from '../../../lab/course/steps';
import { useMessages, useTranslate } from '../../messages';
import { AnswerField, readingText } from './AnswerField';
import { stepText } from './key-frames';
import { courseMessages } from './messages';
import { Player } from './Player';
import { cancelScenarios, runScenario } from './scenario-worker';

const YEAR_SECONDS = 365 * 86_400;

interface Props {
  readonly explainer: Explainer;
  readonly setting: Setting;
  /** A question requires an answer and is graded immediately. Otherwise the result appears when playback ends. */
  readonly isQuestion?: boolean;
  /** Called once, when the result is shown. `right` is null if no answer was given. */
  readonly onEnd: (right: boolean | null, result: string) => void;
}

/** One run of an explainer with one setting: the prediction form, the playback and the result. */
export function Trial({ explainer, setting, isQuestion = false, onEnd }: Props) {
  const t = useMessages(courseMessages);
  const translate = useTranslate();
  const [answer, setAnswer] = useState<string | null>(null);
  const [isRunning, setRunning] = useState(false);
  const [recording, setRecording] = useState<ExplainerFrames | null>(null);
  const [failure, setFailure] = useState<string | null>(null);
  const [verdict, setVerdict] = useState<{ right: boolean | null; reading: string } | null>(null);
  const { gauge, prepare, play, question } = explainer;

  const run = (event: SyntheticEvent) => {
    event.preventDefault();
    if (isRunning) return;
    setRunning(true);
    setFailure(null);
    runScenario({ explainer, knob: setting.value })
      .then(setRecording, (error: Error) => setFailure(error.message))
      .finally(() => setRunning(false));
  };
  const end = ({ reading }: ExplainerFrames) => {
    if (verdict) return;
    const right = answer === null ? null : isCorrectAnswer(gauge, answer, reading);
    setVerdict({ right, reading });
    onEnd(right, readingText(gauge, reading, t));
  };

  return (
    <>
      <details>
        <summary>{t.script}</summary>
        <pre>{stepsOf(`${prepare}\n${play}`, setting.value).map((step) => `${stepText(step, t)}\n`)}</pre>
      </details>
      <form onSubmit={run}>
        <fieldset disabled={isRunning || recording !== null}>
          <legend>
            {!isQuestion && <span className="course-note">{t.predict} </span>}
            {translate(question)}
          </legend>
          <AnswerField explainer={explainer} answer={answer} onChange={setAnswer} />
        </fieldset>
        {!recording && (
          <div className="course-controls">
            <button type="submit" className="button primary" disabled={isQuestion && answer === null}>
              {isRunning ? t.running : isQuestion ? t.check : t.run}
            </button>
            {isRunning && (
              <button type="button" className="quiet-button" onClick={cancelScenarios}>
                <span className="spinner" /> {t.cancel}
              </button>
            )}
          </div>
        )}
      </form>
      {failure !== null && (
        <p role="alert" className="is-bad">
          {t.failed} <code>{failure}</code>
        </p>
      )}
      {recording && <Player recording={recording} fromEnd={isQuestion} onEnd={() => end(recording)} />}
      <output>{verdict && <Verdict {...verdict} explainer={explainer} setting={setting} />}</output>
    </>
  );
}

const scrollIntoViewIfFocused = (element: HTMLElement | null) => {
  if (element?.closest('.course-card')?.contains(document.activeElement)) element.scrollIntoView({ block: 'nearest' });
};

function Verdict(props: Pick<Props, 'explainer' | 'setting'> & { right: boolean | null; reading: string }) {
  const t = useMessages(courseMessages);
  const translate = useTranslate();
  const { right, reading, setting } = props;
  const { gauge } = props.explainer;
  const times = gauge.kind === 'seconds' && gauge.yearly;
  return (
    <span ref={scrollIntoViewIfFocused} className="course-verdict" data-right={right}>
      <strong>
        {right !== null && (right ? t.right : t.wrong)} {t.result} {readingText(gauge, reading, t)}
        {times && ` (${t.yearly(times, (100 - (100 * times * Number(reading)) / YEAR_SECONDS).toFixed(4))})`}
      </strong>
      {translate(setting.because)}
    </span>
  );
}
