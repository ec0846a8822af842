import type { Speed } from '../../../engine/views/view';
import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { clockText } from '../../shared/time-text';
import { PauseIcon, PlayIcon, StepIcon } from '../../shared/ui/icons';
import { MenuButton } from '../../shared/ui/MenuButton';
import { useNarrow } from '../../shared/ui/use-narrow';

const SPEEDS: readonly Speed[] = [1, 10, 60];

/** The simulated time and the speed controls. */
export function Clock() {
  const t = useMessages().clock;
  const clock = useSession((session) => session.view.clock);
  const { date, time } = clockText(clock.epoch, clock.now);
  const isNarrow = useNarrow();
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
      {isNarrow ? <SpeedMenu speed={clock.speed} /> : <SpeedButtons speed={clock.speed} />}
      <span className="clock-note">{paused ? t.paused : clock.fastForwarding ? t.hurrying : ''}</span>
    </div>
  );
}

function SpeedButtons({ speed: current }: { speed: Speed }) {
  const t = useMessages().clock;
  return (
    <>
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
            aria-checked={current === speed}
            onClick={() => act.speed(speed)}
          >
            {t.times(speed)}
          </button>
        ))}
      </div>
    </>
  );
}

function SpeedMenu({ speed: current }: { speed: Speed }) {
  const t = useMessages().clock;
  const items = () =>
    SPEEDS.map((speed) => ({ label: t.times(speed), checked: speed === current, run: () => act.speed(speed) }));
  return (
    <MenuButton label={`${t.speed}: ${current}×`} items={items}>
      <span className="bar-text">{current}×</span>
    </MenuButton>
  );
}
