import { useEffect, useState } from 'react';
import type { FaultRequest } from '../../../engine/protocol';
import type { Millis } from '../../../world/time';
import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { engine } from '../../shared/state/engine';
import { type Question, usePredictions } from '../../shared/state/predictions';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { faultText } from './fault-text';
import { faultMessages } from './messages';
import { isRight, type Outcome, outcomeOf, serviceOf } from './outcome';
import { type PredictionMessages, predictionMessages } from './prediction-messages';
import { Sheet, type SheetPlace } from './Sheet';

/** Long enough for the token, a fencing with its delay, and a recovery. */
const WATCH_MS = 60_000;
/** Predictions that count for the record: early mistakes are to be outgrown. */
const KEPT = 20;
const QUESTIONS: readonly Question[] = ['quorate', 'fenced', 'place'];

const close = () => usePredictions.setState({ open: null });

/** Asks what a fault will do, makes it, and holds the answers against what the cluster did. */
export default function Prediction({ fault, at }: { fault: FaultRequest; at: SheetPlace }) {
  const language = useSettings((settings) => settings.language);
  const words = useMessages(predictionMessages);
  const [before] = useState(() => useSession.getState().view);
  const [said, setSaid] = useState<Outcome>({ quorate: [], fenced: [], place: [] });
  const [since, setSince] = useState<Millis | null>(null);
  const [outcome, setOutcome] = useState<Outcome | null>(null);
  const [refused, setRefused] = useState(false);
  const isOver = useSession(({ view }) => since !== null && !view.past && view.clock.now >= since + WATCH_MS);
  const isUndone = useSession(({ view }) => view.course !== before.course);
  const service = serviceOf(before);
  const questions = QUESTIONS.filter((question) => service || question !== 'place');
  const nodes = Object.values(before.machines).flatMap(({ name, cluster }) => (cluster ? name : []));

  const begin = async () => {
    setSince((await engine().ask('glance', { branch: 'present', time: null })).time);
    setRefused(!(await act.inject(fault)));
  };
  const judge = async (from: Millis) => {
    const after = await engine().ask('glance', { branch: 'present', time: from + WATCH_MS });
    const { history } = (await engine().ask('courses', null)).present;
    const was = outcomeOf(
      before,
      history.filter(({ time }) => time >= from && time <= after.time),
      after,
    );
    const mark = Object.fromEntries(questions.map((question) => [question, isRight(said[question], was[question])]));
    usePredictions.setState(({ marks }) => ({ marks: [...marks, mark].slice(-KEPT) }));
    setOutcome(was);
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: judged once, when the time is over
  useEffect(() => {
    if (isUndone) close();
    else if (isOver && since !== null && !outcome && !refused) void judge(since);
  }, [isOver, isUndone]);

  const skip = () => {
    close();
    void act.inject(fault);
  };
  return (
    <Sheet title={words.title} at={at} close={close}>
      <p className="fault-machine">{faultText(fault, language)}</p>
      {questions.map((question) => (
        <fieldset className="prediction-question" key={question} disabled={since !== null}>
          <legend>{words.question[question](service?.id ?? '')}</legend>
          <Ticks nodes={nodes} ticked={said[question]} set={(names) => setSaid({ ...said, [question]: names })} />
          {outcome && <Verdict said={said[question]} was={outcome[question]} words={words} />}
        </fieldset>
      ))}
      {since === null && (
        <div className="prediction-foot">
          <p>{words.hint}</p>
          <button type="button" className="button primary" onClick={() => void begin()}>
            {words.go}
          </button>
          <button type="button" className="quiet-button" onClick={skip}>
            {words.skip}
          </button>
        </div>
      )}
      <div className="prediction-foot" role="status">
        {refused && faultMessages[language].refused}
        {!refused && since !== null && (outcome ? <Tally words={words} /> : <Watching since={since} words={words} />)}
      </div>
    </Sheet>
  );
}

function Ticks({ nodes, ticked, set }: { nodes: string[]; ticked: readonly string[]; set: (names: string[]) => void }) {
  return nodes.map((node) => (
    <label key={node}>
      <input
        type="checkbox"
        checked={ticked.includes(node)}
        onChange={({ target }) => set(target.checked ? [...ticked, node] : ticked.filter((name) => name !== node))}
      />
      {node}
    </label>
  ));
}

function Verdict({ said, was, words }: { said: readonly string[]; was: readonly string[]; words: PredictionMessages }) {
  const right = isRight(said, was);
  return (
    <p>
      <strong className={right ? 'is-good' : 'is-bad'}>{right ? words.right : words.wrong}.</strong>{' '}
      {words.was(was.join(', ') || words.nobody)}
    </p>
  );
}

/** The clock may be hurried for the minute; afterwards it goes as it did. */
function Watching({ since, words }: { since: Millis; words: PredictionMessages }) {
  const passed = useSession(({ view }) => view.clock.now - since);
  const [hurried, setHurried] = useState(false);
  useEffect(() => {
    if (!hurried) return;
    const { speed } = useSession.getState().view.clock;
    act.speed(speed === 60 ? 60 : 10);
    return () => act.speed(speed);
  }, [hurried]);
  return (
    <>
      <p>{words.watching}</p>
      <progress max={WATCH_MS} value={passed} aria-label={words.watching} />
      <button type="button" className="button" aria-pressed={hurried} onClick={() => setHurried(!hurried)}>
        {words.faster}
      </button>
    </>
  );
}

/** How well the learner predicts, question by question. */
function Tally({ words }: { words: PredictionMessages }) {
  const marks = usePredictions((predictions) => predictions.marks);
  const parts = QUESTIONS.flatMap((question) => {
    const asked = marks.flatMap((mark) => mark[question] ?? []);
    return asked.length === 0 ? [] : `${words.topic[question]} ${asked.filter(Boolean).length}/${asked.length}`;
  });
  return (
    <>
      <p>
        {words.record(marks.length)} {parts.join(' · ')}
      </p>
      <button
        type="button"
        className="quiet-button"
        onClick={() => useSession.setState({ selection: { kind: 'quorum' } })}
      >
        {words.why}
      </button>
    </>
  );
}
