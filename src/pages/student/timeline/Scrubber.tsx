import { type KeyboardEvent, useState } from 'react';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { clockText } from '../../shared/time-text';
import { Icon, PauseIcon, PlayIcon } from '../../shared/ui/icons';
import { timelineMessages } from './messages';
import { type Transport, useTransport } from './use-transport';
import './scrubber-bar.css';

const SLOW = 0.25;

/** Below the stage: play, slow motion, steps from event to event, and a slider through the latest incident. */
export function Scrubber() {
  const t = useMessages(timelineMessages).scrubber;
  const transport = useTransport();
  const { from, position, events, speed, setSpeed, step, seek } = transport;
  const isFixed = useSession(({ view }) => view.lab?.endsAt !== undefined || view.playback?.trial === '');
  if (isFixed) return null;
  const stepBack = () => seek?.(events.findLast((event) => event < position) ?? from);
  const named = (name: string) => ({ className: 'bar-button', title: name, 'aria-label': name });
  return (
    <div className="scrubber">
      <button type="button" {...named(t.back)} disabled={!seek} onClick={stepBack}>
        <Icon>
          <path d="M4 3.5v9M12 4L7 8l5 4z" />
        </Icon>
      </button>
      <button type="button" {...named(speed === 0 ? t.play : t.freeze)} onClick={() => setSpeed(speed === 0 ? 1 : 0)}>
        {speed === 0 ? <PlayIcon /> : <PauseIcon />}
      </button>
      <button type="button" {...named(t.forward)} onClick={step}>
        <Icon>
          <path d="M12 3.5v9M4 4l5 4-5 4z" />
        </Icon>
      </button>
      <button
        type="button"
        {...named(`${t.slow} ¼×`)}
        aria-pressed={speed === SLOW}
        onClick={() => setSpeed(speed === SLOW ? 1 : SLOW)}
      >
        ¼×
      </button>
      {seek && <Track transport={transport} stepBack={stepBack} />}
    </div>
  );
}

function Track({ transport, stepBack }: { transport: Transport; stepBack: () => void }) {
  const t = useMessages(timelineMessages);
  const { from, to, position, events, phases, seek, step } = transport;
  const shown = useSession(({ view: { past, playback, clock } }) =>
    past || playback ? clockText(clock.epoch, clock.now).time : t.now,
  );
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
              key={phase.name}
              data-phase={phase.name}
              style={{ left: `${percent(phase.from)}%`, right: `${100 - percent(phase.to)}%` }}
            >
              {t.phase[phase.name]}
            </span>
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
          aria-valuetext={shown}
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
      <span className="scrubber-time">{shown}</span>
    </>
  );
}
