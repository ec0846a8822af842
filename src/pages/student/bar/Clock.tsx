import type { Speed } from '../../../engine/views/view';
import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { clockText } from '../../shared/time-text';
import { PauseIcon, PlayIcon, StepIcon } from '../../shared/ui/icons';

const SPEEDS: readonly Speed[] = [1, 10, 60];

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
        title={`${t.pause} (Alt+P)`}
        aria-label={t.pause}
        onClick={act.togglePause}
      >
        {paused ? <PlayIcon /> : <PauseIcon />}
      </button>
      <button
        type="button"
        className="bar-button"
        title={`${t.stepHint} (Alt+.)`}
        aria-label={t.step}
        onClick={act.step}
      >
        <StepIcon />
      </button>
      <div className="segmented" role="radiogroup" aria-label={t.speed}>
        {SPEEDS.map((speed) => (
          // biome-ignore lint/a11y/useSemanticElements: styled as a segment
          <button
            type="button"
            role="radio"
            key={speed}
            aria-checked={clock.speed === speed}
            onClick={() => act.speed(speed)}
          >
            {t.times(speed)}
          </button>
        ))}
      </div>
      <span className="clock-note">{paused ? t.paused : clock.fastForwarding ? t.hurrying : ''}</span>
    </div>
  );
}
