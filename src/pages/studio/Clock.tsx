import { useMessages } from '../messages';
import { act } from '../shared/state/actions';
import { useSession } from '../shared/state/session';
import { clockText } from '../shared/time-text';
import { PauseIcon, PlayIcon } from '../shared/ui/icons';
import { SpeedMenu } from '../student/bar/SpeedMenu';

/** The simulated time and the speed controls. */
export function Clock() {
  const t = useMessages().clock;
  const clock = useSession((session) => session.view.clock);
  const { date, time } = clockText(clock.epoch, clock.now);
  const paused = clock.speed === 0;
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset can't be laid out in the bar
    <div className="clock" role="group" aria-label={t.title}>
      <span
        className={`clock-face ${paused ? 'is-paused' : clock.fastForwarding ? 'is-hurrying' : ''}`}
        title={t.title}
      >
        <span className="clock-date">{date}</span>
        <time className="clock-time">{time}</time>
      </span>
      <button
        type="button"
        className="bar-button"
        aria-pressed={paused}
        title={t.pause}
        aria-label={t.pause}
        onClick={act.togglePause}
      >
        {paused ? <PlayIcon /> : <PauseIcon />}
      </button>
      <SpeedMenu speed={clock.speed} choose={act.speed} step={act.step} />
      <span className="clock-note">{paused ? t.paused : clock.fastForwarding ? t.hurrying : ''}</span>
    </div>
  );
}
