import { useEffect, useEffectEvent, useMemo, useRef, useState } from 'react';
import type { ExplainerFrames, Frame } from '../../../engine/labs/explainer-frames';
import { useMessages } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { entryText, toneOf } from '../timeline/entry-text';
import { reducedMotion, StageClock } from '../topology/mechanism/StageClock';
import { keyFrames, stepText } from './key-frames';
import { courseMessages } from './messages';
import { PlayerTopology } from './PlayerTopology';

/** Limits on how long a frame is shown, in real ms. Long waits are shortened and fast events are slowed down. */
const FRAME_MS = { min: 400, max: 1300 };

/** Plays a recorded scenario in the topology, with a log of the events so far. */
export default function Player({ recording, onEnd }: { recording: ExplainerFrames; onEnd: () => void }) {
  const t = useMessages(courseMessages);
  const frames = useMemo(() => keyFrames(recording), [recording]);
  const last = frames.length - 1;
  const [index, setIndex] = useState(reducedMotion.matches ? last : 0);
  const [isPaused, setPaused] = useState(false);
  const log = useRef<HTMLOListElement>(null);
  const frame = frames[index] as Frame;
  const next = frames[index + 1];
  const isPlaying = next !== undefined && !isPaused;
  const length = (next ?? frame).elapsed - frame.elapsed;
  const shownMs = index === 0 || frame.step ? FRAME_MS.max : Math.min(FRAME_MS.max, Math.max(FRAME_MS.min, length));
  const now = (frames[0] as Frame).view.clock.now + frame.elapsed;
  const view = useMemo(() => ({ ...frame.view, clock: { ...frame.view.clock, now } }), [frame, now]);
  const ended = useEffectEvent(onEnd);

  useEffect(() => {
    log.current?.scrollTo(0, log.current.scrollHeight);
    if (!next) ended();
    if (!next || isPaused) return;
    const timer = setTimeout(() => setIndex(index + 1), shownMs);
    return () => clearTimeout(timer);
  }, [index, shownMs, next, isPaused]);

  const seek = (to: number, paused: boolean) => {
    setIndex(to);
    setPaused(paused);
  };
  const time = t.seconds(secondsOf(frame));
  return (
    <div className="course-player">
      <StageClock
        now={now}
        until={now + length}
        rate={isPlaying && view.mechanism.waits.length > 0 ? length / shownMs : 0}
      >
        <PlayerTopology view={view} />
      </StageClock>
      <div className="course-controls">
        <button type="button" className="quiet-button" data-autofocus onClick={() => seek(next ? index : 0, isPlaying)}>
          {isPlaying ? t.pause : t.play}
        </button>
        <input
          type="range"
          aria-label={t.moment}
          aria-valuetext={time}
          max={last}
          value={index}
          onChange={({ target }) => seek(target.valueAsNumber, true)}
        />
        <small>{time}</small>
        <button type="button" className="quiet-button" onClick={() => setIndex(last)}>
          {t.toEnd}
        </button>
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard */}
      <ol className="course-log" ref={log} tabIndex={0} aria-label={t.events}>
        {frames.slice(0, index + 1).map((each) => (
          <LogItem key={frames.indexOf(each)} frame={each} />
        ))}
      </ol>
    </div>
  );
}

const secondsOf = ({ elapsed }: Frame) => (elapsed / 1000).toFixed(1);

function LogItem({ frame }: { frame: Frame }) {
  const t = useMessages(courseMessages);
  const language = useSettings((settings) => settings.language);
  const { entries, step, output } = frame;
  if (entries.length === 0 && !step && !output) return null;
  return (
    <li>
      <span className="course-note">{secondsOf(frame)}</span>
      <div>
        {entries.map((entry) => (
          <div key={entry.id} className={`is-${toneOf(entry)}`}>
            {entry.machine && `${entry.machine}: `}
            {entryText(entry, language)}
          </div>
        ))}
        {step && <kbd>{stepText(step, t)}</kbd>}
        {output && <pre>{output}</pre>}
      </div>
    </li>
  );
}
