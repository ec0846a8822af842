import type { ReactNode } from 'react';
import { useMessages } from '../../messages';
import { usePolicy } from '../../shared/state/policy';
import { useSession } from '../../shared/state/session';
import { clockText } from '../../shared/time-text';
import { Icon } from '../../shared/ui/icons';
import { TimeStrip } from '../../shared/ui/TimeStrip';
import { SpeedMenu } from '../bar/SpeedMenu';
import { useStageLevel } from '../topology/stage-level';
import { timelineMessages } from './messages';
import { seekTo } from './seek';
import { useTransport } from './use-transport';
import './scrubber-bar.css';

interface ScrubberProps {
  /** The timeline has its own way back from the past. */
  readonly isTimelineInSight?: boolean;
  readonly children?: ReactNode;
}

/** Below the stage: a strip through the latest incident. While time stands still, it can be stepped through. */
export function Scrubber({ isTimelineInSight, children }: ScrubberProps) {
  const t = useMessages(timelineMessages);
  const { clock } = useMessages();
  const level = useStageLevel();
  const { from, to, position, events, phases, speed, setSpeed, togglePause, step, seek } = useTransport();
  const time = useSession(({ view }) => clockText(view.clock.epoch, view.clock.now).time);
  const isPast = useSession(({ view }) => view.past !== null);
  const isReplay = useSession(({ view }) => view.playback !== null);
  const { timekeeper } = usePolicy();
  const isExam = timekeeper === 'browser' || timekeeper === 'server';
  const isLecture = useSession(({ view }) => view.playback?.trial === '');
  // An internal error pauses even an exam's machines.
  if (isExam && speed !== 0) return children && <div className="scrubber">{children}</div>;

  const isSteerable = !isExam && !isLecture;
  const hasSteps = isSteerable && (speed === 0 || isPast || level === 'details');
  const named = (name: string) => ({ className: 'bar-button', title: name, 'aria-label': name });
  const stepBack = () => seek?.(events.findLast((event) => event < position) ?? from);
  const stepAlong = (direction: number) => {
    if (direction < 0) stepBack();
    else if (position < to) step();
  };
  const returnToNow = () => {
    // The next tick of a running replay would go back into the past.
    if (!isReplay) setSpeed(0);
    void seekTo('present', null);
  };

  return (
    // biome-ignore lint/a11y/useSemanticElements: a toolbar, not a form
    <div className="scrubber" data-level={level} role="group" aria-label={clock.title}>
      {hasSteps && (
        <div className="scrubber-steps">
          <button type="button" {...named(t.scrubber.back)} disabled={!seek} onClick={stepBack}>
            <Icon>
              <path d="M4 3.5v9M12 4L7 8l5 4z" />
            </Icon>
          </button>
          <button type="button" {...named(clock.step)} title={`${clock.step} (Alt+.)`} onClick={step}>
            <Icon>
              <path d="M12 3.5v9M4 4l5 4-5 4z" />
            </Icon>
          </button>
          <time className="scrubber-time">{time}</time>
        </div>
      )}
      {isPast && !isTimelineInSight && (
        <button type="button" className="bar-button scrubber-return" onClick={returnToNow}>
          {t.present}
        </button>
      )}
      <TimeStrip
        from={from}
        to={to}
        position={position}
        phases={phases}
        marks={hasSteps ? events.map((at) => ({ at })) : []}
        isPlaying={speed !== 0}
        names={{ pause: clock.pause, slider: t.scrubber.position, position: isPast || isReplay ? time : t.now }}
        onTogglePlay={togglePause}
        onSeek={isSteerable ? seek : undefined}
        onStep={stepAlong}
      >
        {isSteerable && <SpeedMenu speed={speed} choose={setSpeed} />}
        {children}
      </TimeStrip>
    </div>
  );
}
