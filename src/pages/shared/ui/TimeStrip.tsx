import { type KeyboardEvent, type ReactNode, useState } from 'react';
import { PauseIcon, PlayIcon } from './icons';
import { placeLabels } from './strip-labels';
import styles from './time-strip.module.css';
import { useSize } from './use-size';

interface StripMark {
  readonly at: number;
  readonly label?: string;
}

export interface StripPhase {
  readonly from: number;
  readonly to: number;
  readonly tone: 'waiting' | 'fencing' | 'good' | 'bad';
  readonly label?: string;
}

export interface TimeStripProps {
  readonly from: number;
  readonly to: number;
  readonly position: number;
  /** Where their labels would overlap, the earlier in the list is kept. */
  readonly marks?: readonly StripMark[];
  /** They colour the track, which is otherwise filled up to the position. */
  readonly phases?: readonly StripPhase[];
  readonly isPlaying: boolean;
  /** For screen readers: the pause button, which is pressed while time stands still, the slider and its value. */
  readonly names: { readonly pause: string; readonly slider: string; readonly position: string };
  readonly onTogglePlay: () => void;
  /** Without it there is no track. */
  readonly onSeek?: (position: number) => void;
  /** What an arrow key does. By default it moves by a twentieth of the track. */
  readonly onStep?: (direction: -1 | 1) => void;
  /** Further controls, after the track. */
  readonly children?: ReactNode;
}

const KEY_STEPS = 20;

/** A pause button and a track along which time is dragged. */
export function TimeStrip({ children, ...props }: TimeStripProps) {
  const { isPlaying, names, onTogglePlay, onSeek } = props;
  return (
    <div className={styles.strip}>
      <PauseButton name={names.pause} isPlaying={isPlaying} onTogglePlay={onTogglePlay} />
      {onSeek && <Track {...props} />}
      {children}
    </div>
  );
}

function Track({ from, to, position, marks = [], phases = [], names, onSeek, onStep }: TimeStripProps) {
  const [rail, { width }] = useSize<HTMLDivElement>();
  // The owner's answer may lag behind the pointer.
  const [dragged, setDragged] = useState<number | null>(null);
  const shown = dragged ?? position;

  const share = (at: number) => Math.max(0, Math.min(1, (at - from) / Math.max(1, to - from)));
  const percent = (at: number) => `${100 * share(at)}%`;
  const labels = placeLabels(
    [
      ...marks.map(({ at, label }) => ({ text: label, centre: width * share(at) })),
      ...phases.map((phase) => ({ text: phase.label, centre: (width * (share(phase.from) + share(phase.to))) / 2 })),
    ],
    width,
  );

  return (
    <div className={styles.track}>
      <div className={styles.rail} ref={rail}>
        {phases.length === 0 && <span className={styles.elapsed} style={{ width: percent(shown) }} />}
        {phases.map((phase) => (
          <span
            key={`${phase.from} ${phase.tone}`}
            className={styles.phase}
            data-tone={phase.tone}
            style={{ left: percent(phase.from), right: `calc(100% - ${percent(phase.to)})` }}
          />
        ))}
        {marks.map(({ at, label }) => (
          <span key={`${at} ${label}`} className={label ? styles.mark : styles.tick} style={{ left: percent(at) }} />
        ))}
        {labels.map(({ text, centre }) => (
          <span key={centre} className={styles.label} style={{ left: centre }}>
            {text}
          </span>
        ))}
      </div>
      <TimeSlider
        {...{ from, to, position, onSeek, onStep }}
        name={names.slider}
        text={names.position}
        dragged={dragged}
        onDrag={setDragged}
      />
    </div>
  );
}

interface PauseProps extends Pick<TimeStripProps, 'isPlaying' | 'onTogglePlay'> {
  readonly name: string;
}

export function PauseButton({ name, isPlaying, onTogglePlay }: PauseProps) {
  return (
    <button
      type="button"
      className={styles.play}
      title={name}
      aria-label={name}
      aria-pressed={!isPlaying}
      onClick={onTogglePlay}
    >
      {isPlaying ? <PauseIcon /> : <PlayIcon />}
    </button>
  );
}

interface SliderProps extends Pick<TimeStripProps, 'from' | 'to' | 'position' | 'onSeek' | 'onStep'> {
  readonly name: string;
  /** The position, for a screen reader. */
  readonly text: string;
  /** Where the pointer holds it, if `position` may lag behind. */
  readonly dragged?: number | null;
  readonly onDrag?: (position: number | null) => void;
}

/** The bare control, which its parent styles. */
export function TimeSlider({ from, to, position, name, text, dragged = null, onDrag, onSeek, onStep }: SliderProps) {
  const stepByKey = (event: KeyboardEvent) => {
    if (!event.key.startsWith('Arrow')) return;
    event.preventDefault();

    const direction = event.key === 'ArrowLeft' || event.key === 'ArrowDown' ? -1 : 1;
    const next = Math.round(position + (direction * (to - from)) / KEY_STEPS);
    if (onStep) onStep(direction);
    else onSeek?.(Math.max(from, Math.min(to, next)));
  };

  return (
    <input
      type="range"
      min={from}
      max={Math.ceil(to)}
      value={dragged ?? position}
      aria-label={name}
      aria-valuetext={text}
      onKeyDown={stepByKey}
      onPointerDown={() => onDrag?.(position)}
      onPointerUp={() => onDrag?.(null)}
      onPointerCancel={() => onDrag?.(null)}
      onChange={({ target }) => {
        if (dragged !== null) onDrag?.(target.valueAsNumber);
        onSeek?.(target.valueAsNumber);
      }}
    />
  );
}
