import { memo, useMemo } from 'react';
import { shortened, textWidth } from '../../../text/width';
import { LEAD_MS, type RunLanes, type Strike } from '../../../views/account/lanes/lane-view';
import type { Millis } from '../../../world/time';
import { useMessages } from '../../messages';
import { PauseButton, TimeSlider } from '../../shared/ui/TimeStrip';
import { useSize } from '../../shared/ui/use-size';
import { Bars } from '../lanes/Bars';
import { LABEL_SIZE, labelBars, type Track } from '../lanes/bar-labels';
import { barText } from '../lanes/bar-text';
import { laneMessages } from '../lanes/messages';
import { GhostLane } from './GhostLane';
import { type Ghost, ghostOf } from './ghost';
import styles from './lanes.module.css';
import { figureMessages } from './messages';
import type { FigureState } from './use-figure';

/** Above the lanes: the pause button, and the playhead's grip with its time. */
const HEAD = 30;
const BAR = 24;
const PITCH = 30;
const GHOST = 24;
const NAME_WIDTH_MAX = 96;
const NAME_GAP = 10;
/** Room for the playhead's grip at the end. */
const MARGIN = 8;
/** What was under way before the start is shown for this share of the run. */
const LEAD_SHARE = 0.04;
/** Shorter bars are only the gaps between two others. */
const SPOKEN_MS_MIN = 100;

const topOf = (lane: number) => HEAD + lane * PITCH;

/** Early enough for the timeouts that were running at the start to have their full length. */
function startOf({ lanes }: RunLanes, duration: Millis): Millis {
  const starts = lanes.flatMap(({ bars }) => bars.flatMap(({ timeout }) => timeout?.since ?? []));
  return Math.max(-LEAD_MS, Math.min(0, ...starts) - LEAD_SHARE * duration);
}

/** A figure's time: a lane for each actor, along which the playhead is dragged. It is loaded lazily. */
export default function FigureLanes({ figure, lanes }: { figure: FigureState; lanes: RunLanes }) {
  const t = useMessages(figureMessages);
  const { service } = useMessages(laneMessages);
  const [box, { width }] = useSize<HTMLDivElement>();
  const { drawn, previous, playhead, isCovered, areLanesShown } = figure;
  const duration = drawn?.recording?.duration ?? 0;

  const chart = useMemo(() => {
    const ghost = areLanesShown && previous?.lanes ? ghostOf(previous.lanes, lanes) : undefined;
    const names = lanes.lanes.map(({ machine }) => shortened(machine ?? service, NAME_WIDTH_MAX, LABEL_SIZE));
    const left = Math.max(32, ...names.map((name) => 1.15 * textWidth(name, LABEL_SIZE))) + NAME_GAP;
    const right = width - MARGIN;

    // The ghost shares the scale, so that the two lengths can be compared.
    const from = startOf(lanes, duration);
    const to = Math.max(1, duration, ...(ghost?.bars.map((bar) => (bar.isOpen ? 0 : bar.to)) ?? []));
    const x = (time: Millis) => left + (right - left) * Math.max(0, Math.min(1, (time - from) / (to - from)));

    return { ghost, names, track: { x, left, right } };
  }, [lanes, previous, areLanesShown, duration, width, service]);

  const { x } = chart.track;
  const height = topOf(lanes.lanes.length) + GHOST;
  const moment = t.seconds((playhead.position / 1000).toFixed(1));
  const isLate = x(playhead.position) > width - 70;

  return (
    <div ref={box} className={styles.lanes} style={{ height }}>
      {width > 0 && <StillChart {...chart} lanes={areLanesShown ? lanes : null} width={width} height={height} />}

      <div className={styles.controls} data-usable={!isCovered}>
        <PauseButton name={t.pause} isPlaying={playhead.isPlaying} onTogglePlay={playhead.togglePlay} />

        <div className={styles.range} style={{ left: x(0), width: x(duration) - x(0) }}>
          <TimeSlider
            from={0}
            to={duration}
            position={playhead.position}
            name={t.time}
            text={moment}
            onSeek={playhead.seek}
          />
        </div>

        <div className={styles.playhead} style={{ left: x(playhead.position) }} data-late={isLate} aria-hidden="true">
          <span>{moment}</span>
        </div>
      </div>
    </div>
  );
}

interface ChartProps {
  /** Null while the result must not be seen. */
  readonly lanes: RunLanes | null;
  readonly names: readonly string[];
  readonly ghost?: Ghost;
  readonly track: Track;
  readonly width: number;
  readonly height: number;
}

/** Only the playhead moves while a figure plays. */
const StillChart = memo(function Chart({ lanes, names, ghost, track, width, height }: ChartProps) {
  const t = useMessages(laneMessages);
  const { barFrom } = useMessages(figureMessages);
  const rows = names.map((_, at) => lanes?.lanes[at]?.bars ?? []);
  const labels = labelBars(rows, track, t);

  const spoken = lanes?.lanes.map(({ machine, bars }) => {
    const told = bars
      .filter(({ from, to }) => to > 0 && to - from >= SPOKEN_MS_MIN)
      .map((bar) => barFrom(barText(bar, t), (Math.max(0, bar.from) / 1000).toFixed(1)));

    return `${machine ?? t.service}: ${told.join(', ')}`;
  });

  const arrow = ({ by, target, time }: Strike) => {
    const [from = -1, to = -1] = [by, target].map((name) => lanes?.lanes.findIndex(({ machine }) => machine === name));
    if (from < 0 || to < 0 || from === to) return null;

    const direction = Math.sign(to - from);
    const tip = topOf(to) + BAR / 2;
    const head = `m-6 ${-10 * direction}h12l-6 ${10 * direction}z`;
    const path = `M${track.x(time)} ${topOf(from) + BAR / 2}V${tip - 8 * direction}M${track.x(time)} ${tip}${head}`;
    return (
      <g key={`${target} ${time}`} className={styles.strike}>
        <path d={path} />
        <path d={path} />
      </g>
    );
  };

  return (
    <svg width={width} height={height} role="img" aria-label={spoken?.join('; ')} aria-hidden={!lanes}>
      {names.map((name, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: shortened names can be equal
        <g key={at}>
          <text className={styles.name} x={track.left - NAME_GAP} y={topOf(at) + BAR / 2}>
            {name}
          </text>
          <Bars bars={rows[at] ?? []} labels={labels[at] ?? []} track={track} top={topOf(at)} height={BAR} />
        </g>
      ))}
      {lanes?.strikes.map(arrow)}
      {ghost && <GhostLane ghost={ghost} track={track} y={topOf(names.length) + 3} />}
    </svg>
  );
});
