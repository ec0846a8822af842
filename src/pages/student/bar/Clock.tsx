import type { Speed } from '../../../engine/view';
import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { clockText } from '../../shared/time-text';
import { PauseIcon, PlayIcon } from '../../shared/ui/icons';
import { MenuButton } from '../../shared/ui/MenuButton';

const SPEEDS: readonly Speed[] = [0.25, 1, 10, 60];

/** The simulated time and the speed controls. */
export function Clock() {
  const t = useMessages().clock;
  const clock = useSession((session) => session.view.clock);
  const { date, time } = clockText(clock.epoch, clock.now);
  const isExam = useSession(({ view }) => view.lab?.endsAt !== undefined);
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
        // An internal error pauses even an exam's machines.
        disabled={isExam && !paused}
        title={isExam ? t.fixed : `${t.pause} (Alt+P)`}
        aria-label={t.pause}
        onClick={act.togglePause}
      >
        {paused ? <PlayIcon /> : <PauseIcon />}
      </button>
      {!isExam && <SpeedMenu speed={clock.speed} />}
      <span className="clock-note">{paused ? t.paused : clock.fastForwarding ? t.hurrying : ''}</span>
    </div>
  );
}

function SpeedMenu({ speed: current }: { speed: Speed }) {
  const t = useMessages().clock;
  const items = () => [
    ...SPEEDS.map((speed) => ({ label: t.times(speed), checked: speed === current, run: () => act.speed(speed) })),
    { label: t.step, note: 'Alt+.', run: act.step },
  ];
  return (
    <MenuButton label={`${t.speed}: ${current}×`} title={t.speed} items={items}>
      <span className="bar-text clock-speed">{current}× ▾</span>
    </MenuButton>
  );
}
