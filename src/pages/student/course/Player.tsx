import { useEffect, useEffectEvent, useMemo, useRef, useState } from 'react';
import type { Film, Frame } from '../../../engine/labs/explainer-frames';
import { useMessages } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { entryText, toneOf } from '../timeline/entry-text';
import { courseMessages } from './messages';
import { Screen, stillMotion } from './Screen';
import { shotsOf, stepText } from './shots';

/** Wall ms for which a frame stands: long waits are cut, and what takes milliseconds is slowed until it can be followed. */
const STANDS = { least: 400, most: 1300 };

/** Plays a film in the picture, with what has happened so far below it. */
export function Player({ film, fromEnd, onEnd }: { film: Film; fromEnd: boolean; onEnd: () => void }) {
  const words = useMessages(courseMessages);
  const shots = useMemo(() => shotsOf(film), [film]);
  const last = shots.length - 1;
  const [at, setAt] = useState(fromEnd || stillMotion.matches ? last : 0);
  const [isPaused, setPaused] = useState(false);
  const box = useRef<HTMLDivElement>(null);
  const log = useRef<HTMLOListElement>(null);
  const shot = shots[at] as Frame;
  const next = shots[at + 1];
  const isPlaying = next !== undefined && !isPaused;
  const ended = useEffectEvent(onEnd);

  // The button that has started it is gone; who has turned to a terminal meanwhile stays there.
  useEffect(() => {
    if (document.activeElement !== document.body && !document.activeElement?.matches('fieldset:disabled *')) return;
    box.current?.querySelector('button')?.focus({ preventScroll: true });
    box.current?.scrollIntoView({ block: 'nearest' });
  }, []);

  useEffect(() => {
    log.current?.scrollTo(0, log.current.scrollHeight);
    if (!next) ended();
    if (!next || isPaused) return;
    const wanted = at === 0 || shot.step ? STANDS.most : next.elapsed - shot.elapsed;
    const timer = setTimeout(() => setAt(at + 1), Math.min(STANDS.most, Math.max(STANDS.least, wanted)));
    return () => clearTimeout(timer);
  }, [at, shot, next, isPaused]);

  const go = (to: number, paused: boolean) => {
    setAt(to);
    setPaused(paused);
  };
  const time = words.seconds(secondsOf(shot));
  return (
    <div className="course-player" ref={box}>
      <Screen view={shot.view} />
      <div className="course-controls">
        <button type="button" className="quiet-button" onClick={() => go(next ? at : 0, isPlaying)}>
          {isPlaying ? words.pause : words.play}
        </button>
        <input
          type="range"
          aria-label={words.moment}
          aria-valuetext={time}
          max={last}
          value={at}
          onChange={({ target }) => go(target.valueAsNumber, true)}
        />
        <small>{time}</small>
        <button type="button" className="quiet-button" onClick={() => setAt(last)}>
          {words.toEnd}
        </button>
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard */}
      <ol className="course-log" ref={log} tabIndex={0} aria-label={words.events}>
        {shots.slice(0, at + 1).map((each) => (
          <Lines key={shots.indexOf(each)} shot={each} />
        ))}
      </ol>
    </div>
  );
}

const secondsOf = ({ elapsed }: Frame) => (elapsed / 1000).toFixed(1);

function Lines({ shot }: { shot: Frame }) {
  const words = useMessages(courseMessages);
  const language = useSettings((settings) => settings.language);
  const { entries, step, output } = shot;
  if (entries.length === 0 && !step && !output) return null;
  return (
    <li>
      <span className="course-note">{secondsOf(shot)}</span>
      <div>
        {entries.map((entry) => (
          <div key={entry.id} className={`is-${toneOf(entry)}`}>
            {entry.machine && `${entry.machine}: `}
            {entryText(entry, language)}
          </div>
        ))}
        {step && <kbd>{stepText(step, words)}</kbd>}
        {output && <pre>{output}</pre>}
      </div>
    </li>
  );
}
