import { lazy, Suspense, type SyntheticEvent, startTransition, useState } from 'react';
import { isCorrectAnswer } from '../../../course/answers';
import type { Explainer, Setting } from '../../../course/schema';
import type { ExplainerFrames } from '../../../engine/labs/explainer-frames';
import { useMessages, useTranslate } from '../../messages';
import { Dialog } from '../../shared/ui/Dialog';
import { InlineCode } from '../../shared/ui/InlineCode';
import { AnswerField, readingText } from './AnswerField';
import { courseMessages } from './messages';
import { RunButton } from './RunButton';
import { runScenario } from './scenario-worker';

// These need the topology and the YAML parser, for which a chapter shouldn't wait.
const Player = lazy(() => import('./Player'));
const StepList = lazy(() => import('./StepList'));

const YEAR_SECONDS = 365 * 86_400;

interface Props {
  readonly explainer: Explainer;
  readonly setting: Setting;
  /** A question requires an answer and is graded immediately. Otherwise the result appears when playback ends or is closed. */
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
  const [isWatching, setWatching] = useState(false);
  const [hasSteps, setHasSteps] = useState(false);
  const { gauge, prepare, play, question } = explainer;

  const run = (event: SyntheticEvent) => {
    event.preventDefault();
    if (isRunning) return;
    // Enter may have been pressed in a field that is about to be disabled.
    event.currentTarget.querySelector<HTMLElement>('[type=submit]')?.focus();
    if (recording) return setWatching(true);
    setRunning(true);
    setFailure(null);
    runScenario({ explainer, knob: setting.value })
      .then(
        (recorded) => {
          setRecording(recorded);
          if (recorded && isQuestion) end(recorded);
          else setWatching(recorded !== null);
        },
        (error: Error) => setFailure(error.message),
      )
      .finally(() => setRunning(false));
  };
  const end = ({ reading }: ExplainerFrames) => {
    if (verdict) return;
    const right = answer === null ? null : isCorrectAnswer(gauge, answer, reading);
    setVerdict({ right, reading });
    onEnd(right, readingText(gauge, reading, t));
  };

  const result = <output>{verdict && <Verdict {...verdict} explainer={explainer} setting={setting} />}</output>;

  return (
    <>
      <details onToggle={() => startTransition(() => setHasSteps(true))}>
        <summary>{t.script}</summary>
        <Suspense>{hasSteps && <StepList script={`${prepare}\n${play}`} knob={setting.value} />}</Suspense>
      </details>
      <form onSubmit={run}>
        <fieldset disabled={isRunning || recording !== null}>
          <legend>
            {!isQuestion && <span className="course-note">{t.predict} </span>}
            {translate(question)}
          </legend>
          <AnswerField explainer={explainer} answer={answer} onChange={setAnswer} />
        </fieldset>
        <RunButton
          label={recording ? t.watch : isQuestion ? t.check : t.run}
          disabled={isQuestion && answer === null}
          isRunning={isRunning}
          failure={failure}
        />
      </form>
      {/* A modal dialog covers the student's own topology, whose machines have the same names. */}
      {recording && isWatching && (
        <Suspense>
          <Dialog
            className="course-replay"
            title={translate(explainer.title)}
            close={() => {
              end(recording);
              setWatching(false);
            }}
          >
            <p className="course-note">
              {translate(explainer.knob)}: <code>{setting.value || t.nothing}</code> · {t.separate}
            </p>
            <Player recording={recording} onEnd={() => end(recording)} />
            {result}
          </Dialog>
        </Suspense>
      )}
      {!isWatching && result}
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
      <span>
        <InlineCode text={translate(setting.because)} />
      </span>
    </span>
  );
}
