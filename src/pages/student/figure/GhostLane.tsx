import { textWidth } from '../../../text/width';
import { useMessages } from '../../messages';
import { BAR_GAP, LABEL_SIZE, type Track } from '../lanes/bar-labels';
import { laneMessages } from '../lanes/messages';
import { type Ghost, ghostText } from './ghost';
import styles from './lanes.module.css';
import { figureMessages } from './messages';

const THICKNESS = 6;
const GAP = 8;

interface Props {
  readonly ghost: Ghost;
  readonly track: Track;
  /** Its middle. */
  readonly y: number;
}

/** The previous setting, as a thin line under the lanes. */
export function GhostLane({ ghost, track: { x, right }, y }: Props) {
  const text = ghostText(ghost, useMessages(figureMessages), useMessages(laneMessages));
  const width = textWidth(text, LABEL_SIZE);
  const end = x(ghost.bars.at(-1)?.to ?? Number.NEGATIVE_INFINITY);
  const isBelow = end + GAP + width > right;
  const start = isBelow ? Math.max(0, end - width) : end + GAP;

  return (
    <g className={styles.ghost} data-ghost>
      {ghost.bars.map(({ from, to }) => (
        <rect
          key={from}
          x={x(from)}
          y={y - THICKNESS / 2}
          width={Math.max(3, x(to) - x(from) - BAR_GAP)}
          height={THICKNESS}
          rx={THICKNESS / 2}
        />
      ))}
      <text x={start} y={isBelow ? y + LABEL_SIZE - 1 : y}>
        {text}
      </text>
    </g>
  );
}
