import { BAR_TONES, type Bar } from '../../../views/account/lanes/lane-view';
import { useMessages } from '../../messages';
import { BAR_GAP, type BarLabel, isVisible, TAG_GAP, type Track } from './bar-labels';
import { barTooltip } from './bar-text';
import styles from './bars.module.css';
import { laneMessages } from './messages';

const RADIUS = 4;
const WIDTH_MIN = 3;
const TAG_HEIGHT = 17;

interface Props {
  readonly bars: readonly Bar[];
  readonly labels: readonly BarLabel[];
  readonly track: Track;
  readonly top: number;
  readonly height: number;
}

/** A box whose point is at the label's bar. */
function tagShape({ left, right, side }: BarLabel, middle: number): string {
  const [near, far, point] = side === 'right' ? [left, right, left - TAG_GAP + 2] : [right, left, right + TAG_GAP - 2];
  return `M${point} ${middle}L${near} ${middle - TAG_HEIGHT / 2}H${far}v${TAG_HEIGHT}H${near}Z`;
}

/** One lane of an SVG chart. What was left of a timeout that ended early is an outline. */
export function Bars({ bars, labels, track, top, height }: Props) {
  const t = useMessages(laneMessages);
  const { x, left, right } = track;

  const shown = bars.filter((bar) => isVisible(bar, track));
  const rests = shown.flatMap((bar) => {
    const end = x(bar.timeout?.until ?? bar.to);
    return !bar.isPartial && end - x(bar.to) > WIDTH_MIN ? { bar, end } : [];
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
          width={Math.max(WIDTH_MIN, x(bar.to) - x(bar.from) - BAR_GAP)}
          height={height}
          rx={RADIUS}
        >
          <title>{barTooltip(bar, t)}</title>
        </rect>
      ))}

      {rests.map(({ bar, end }) => (
        <path
          key={`${bar.kind} ${bar.from}`}
          className={styles.rest}
          data-tone={BAR_TONES[bar.kind]}
          d={`M${x(bar.to) - RADIUS} 1H${end - BAR_GAP}${end < right ? 'V' : `M${end - BAR_GAP} `}${height - 1}H${x(bar.to) - RADIUS}`}
        />
      ))}

      {labels.map((label) => (
        <g
          key={label.left}
          className={styles.label}
          data-tone={BAR_TONES[label.bar.kind]}
          data-beside={label.side !== undefined}
        >
          {label.side && <path d={tagShape(label, height / 2)} />}
          <text x={(label.left + label.right) / 2} y={height / 2}>
            {label.text}
          </text>
        </g>
      ))}
    </g>
  );
}
