import { entryOf } from '../../../../kernel/records';
import type { PlacementView, RankingView } from '../../../../views/placement/placement-view';
import { useMessages } from '../../../messages';
import { classes, useDrawing } from '../drawing';
import { DETAIL } from '../room/detail';
import { ConstraintLines } from './ConstraintLines';
import { type PlacementMessages, placementMessages } from './messages';
import { Sign } from './Sign';
import { barText, cancelledPart, type Segment, scoreBarsOf, scoreText, termName } from './score-bars';
import { banSigns } from './signs';
import { Weight } from './Weight';
import './marks.css';

/** How long a segment must be to have room for its number, and for its name too. */
const ROOM_FOR = { number: 0.2, name: 0.6 } as const;

function segmentText(segment: Segment, t: PlacementMessages): string {
  if (segment.length < ROOM_FOR.number) return '';

  const value = scoreText(segment.value);
  return segment.length < ROOM_FOR.name ? value : `${termName(segment, t)} ${value}`;
}

/** What a lab draws inside a node: its bans, its priority, its resources' constraints and its score. */
export default function LabMarks({ placement, machine }: { placement: PlacementView; machine: string }) {
  const t = useMessages(placementMessages);
  const { view } = useDrawing();
  const node = placement.nodes.find((each) => each.machine === machine);
  if (!node || entryOf(view.machines, machine)?.power !== 'running') return null;

  return (
    <>
      {banSigns(node, t).map((sign) => (
        <Sign key={sign.text} sign={sign} detail={DETAIL.trouble} />
      ))}
      {node.priority ? <Weight priority={node.priority} detail={DETAIL.fault} /> : null}
      <ConstraintLines arrows={placement.arrows} machine={machine} />
      {placement.ranking && <ScoreStrip ranking={placement.ranking} machine={machine} />}
    </>
  );
}

/** A node's score as a bar that lies on its side. It appears once some node has a score. */
function ScoreStrip({ ranking, machine }: { ranking: RankingView; machine: string }) {
  const t = useMessages(placementMessages);
  const bars = scoreBarsOf(ranking);
  const bar = bars.find((each) => each.machine === machine);
  if (!bar || bars.every(({ terms }) => terms.length === 0)) return null;

  const text = barText(ranking.resource, bar, t);

  return (
    <p
      className={classes('score-strip', bar.isChosen && 'is-chosen', bar.isRuledOut && 'is-ruled-out')}
      role="img"
      aria-label={text}
      title={text}
      data-detail={DETAIL.step}
    >
      <small>{ranking.resource}</small>
      <span className="score-track">
        {bar.segments.map((segment, at) => (
          <span
            // biome-ignore lint/suspicious/noArrayIndexKey: two constraints may give the same term
            key={`${segment.kind} ${at}`}
            className="score-segment"
            data-term={segment.kind}
            style={{ width: `${100 * segment.length}%` }}
          >
            {bar.segments.length > 1 && <span>{segmentText(segment, t)}</span>}
          </span>
        ))}
        {bar.cancelled > 0 && <i className="score-cancelled" style={cancelledPart(bar)} />}
      </span>
      <b className={bar.total < 0 ? 'score-deduction' : undefined}>{scoreText(bar.total)}</b>
    </p>
  );
}
