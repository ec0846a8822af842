import { BAR_TONES, type Bar } from '../../../views/account/lanes/lane-view';
import { useMessages } from '../../messages';
import type { BarLabel, Track } from './bar-labels';
import { barText } from './bar-text';
import styles from './bars.module.css';
import { laneMessages } from './messages';

const GAP = 1.5;
const RADIUS = 4;
/** An outage or a fencing is drawn even if it is over in an instant. */
const WIDTH_MIN = 3;

interface Props {
  readonly bars: readonly Bar[];
  readonly labels: readonly BarLabel[];
  readonly track: Track;
  readonly top: number;
  readonly height: number;
}

const isNeverSkipped = ({ kind }: Bar) => BAR_TONES[kind] === 'bad' || BAR_TONES[kind] === 'right';

/** One lane of an SVG chart. What was left of a timeout that ended early is an outline. */
export function Bars({ bars, labels, track: { x, left, right }, top, height }: Props) {
  const t = useMessages(laneMessages);

  const shown = bars.filter((bar) => x(bar.to) - x(bar.from) > (isNeverSkipped(bar) ? 0 : GAP));
  const rests = bars.flatMap((bar) => {
    const end = x(bar.timeout?.until ?? bar.to);
    const isLastPiece = bars.findLast(({ timeout }) => timeout?.since === bar.timeout?.since) === bar;
    return isLastPiece && end - x(bar.to) > WIDTH_MIN ? { bar, end } : [];
  });

  return (
    <g className={styles.bars} transform={`translate(0 ${top})`}>
      <path className={styles.line} d={`M${left} ${height / 2}H${right}`} />

      {shown.map((bar) => (
        <rect
          key={`${bar.kind} ${bar.from}`}
          className={styles.bar}
          data-bar={bar.kind}
          data-tone={BAR_TONES[bar.kind]}
          x={x(bar.from)}
          width={Math.max(WIDTH_MIN, x(bar.to) - x(bar.from) - GAP)}
          height={height}
          rx={RADIUS}
        >
          <title>{barText(bar, t)}</title>
        </rect>
      ))}

      {rests.map(({ bar, end }) => (
        <path
          key={`${bar.kind} ${bar.from}`}
          className={styles.rest}
          data-tone={BAR_TONES[bar.kind]}
          d={`M${x(bar.to) - RADIUS} 1H${end - GAP}${end < right ? 'V' : `M${end - GAP} `}${height - 1}H${x(bar.to) - RADIUS}`}
        />
      ))}

      {labels.map((label) => (
        <g key={label.left} className={styles.label} data-tone={BAR_TONES[label.bar.kind]} data-beside={label.isBeside}>
          {label.isBeside && <rect x={label.left} y={3} width={label.right - label.left} height={height - 6} rx={3} />}
          <text x={(label.left + label.right) / 2} y={height / 2}>
            {label.text}
          </text>
        </g>
      ))}
    </g>
  );
}
