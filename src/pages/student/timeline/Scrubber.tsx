import { type KeyboardEvent, useState } from 'react';
import { useMessages } from '../../messages';
import { usePolicy } from '../../shared/state/policy';
import { useSession } from '../../shared/state/session';
import { clockText } from '../../shared/time-text';
import { Icon, PauseIcon, PlayIcon } from '../../shared/ui/icons';
import { SpeedMenu } from '../bar/SpeedMenu';
import { timelineMessages } from './messages';
import { type Transport, useTransport } from './use-transport';
import './scrubber-bar.css';

/** Below the stage: pause, speed, steps from event to event, and a slider through the latest incident. */
export function Scrubber() {
  const t = useMessages(timelineMessages).scrubber;
  const { clock } = useMessages();
  const transport = useTransport();
  const { from, position, events, speed, setSpeed, togglePause, step, seek } = transport;
  const { timekeeper } = usePolicy();
  const isExam = timekeeper === 'browser' || timekeeper === 'server';
  const isLecture = useSession(({ view }) => view.playback?.trial === '');
  // An internal error pauses even an exam's machines.
  if (isExam && speed !== 0) return null;
  const stepBack = () => seek?.(events.findLast((event) => event < position) ?? from);
  const named = (name: string) => ({ className: 'bar-button', title: name, 'aria-label': name });
  const pause = (
    <button
      type="button"
      {...named(clock.pause)}
      title={`${clock.pause} (Alt+P)`}
      aria-pressed={speed === 0}
      onClick={togglePause}
    >
      {speed === 0 ? <PlayIcon /> : <PauseIcon />}
    </button>
  );
  if (isExam || isLecture) return <div className="scrubber">{pause}</div>;
  return (
    // biome-ignore lint/a11y/useSemanticElements: a toolbar, not a form
    <div className="scrubber" role="group" aria-label={clock.title}>
      <button type="button" {...named(t.back)} disabled={!seek} onClick={stepBack}>
        <Icon>
          <path d="M4 3.5v9M12 4L7 8l5 4z" />
        </Icon>
      </button>
      {pause}
      <button type="button" {...named(clock.step)} title={`${clock.step} (Alt+.)`} onClick={step}>
        <Icon>
          <path d="M12 3.5v9M4 4l5 4-5 4z" />
        </Icon>
      </button>
      <SpeedMenu speed={speed} choose={setSpeed} />
      {seek && <Track transport={transport} stepBack={stepBack} />}
    </div>
  );
}

function Track({ transport, stepBack }: { transport: Transport; stepBack: () => void }) {
  const t = useMessages(timelineMessages);
  const { from, to, position, events, phases, seek, step } = transport;
  const time = useSession(({ view: { clock } }) => clockText(clock.epoch, clock.now).time);
  const isPresent = useSession(({ view }) => !view.past && !view.playback);
  // The engine's answer lags behind the pointer.
  const [dragged, setDragged] = useState<number | null>(null);
  const percent = (at: number) => Math.max(0, Math.min(100, (100 * (at - from)) / Math.max(1, to - from)));
  const stepByKey = (event: KeyboardEvent) => {
    if (!event.key.startsWith('Arrow')) return;
    event.preventDefault();
    if (event.key === 'ArrowLeft' || event.key === 'ArrowDown') stepBack();
    else if (position < to) step();
  };
  return (
    <>
      <div className="scrubber-track">
        <div aria-hidden="true">
          {phases.map((phase) => (
            <span
              key={phase.from}
              data-phase={phase.name}
              style={{ left: `${percent(phase.from)}%`, right: `${100 - percent(phase.to)}%` }}
            />
          ))}
          {events.map((event) => (
            <i key={event} style={{ left: `${percent(event)}%` }} />
          ))}
        </div>
        <input
          type="range"
          min={from}
          max={Math.ceil(to)}
          value={dragged ?? position}
          aria-label={t.scrubber.position}
          aria-valuetext={isPresent ? t.now : time}
          onKeyDown={stepByKey}
          onPointerDown={() => setDragged(position)}
          onPointerUp={() => setDragged(null)}
          onPointerCancel={() => setDragged(null)}
          onChange={({ target }) => {
            if (dragged !== null) setDragged(target.valueAsNumber);
            seek?.(target.valueAsNumber);
          }}
        />
      </div>
      <time className="scrubber-time">{time}</time>
    </>
  );
}
