import { useRef } from 'react';
import type { ShotView } from '../../../../views/mechanism-view';
import { useMessages } from '../../../messages';
import { columnOf, type Row } from '../arrange';
import { LANE_HEIGHT, SIDE, useDrawing } from '../drawing';
import { Glyph } from '../Glyph';
import { mechanismMessages } from './messages';
import { phaseMessages } from './phase-messages';
import { phaseOf, type ShotPhase } from './shot-phase';
import { useSmallCard } from './use-small-card';
import { type Point, Wire, type WireProps, Wires } from './Wire';
import './fence-shots.css';

/** Keeps an arrow clear of a card's rounded corners. */
const CARD_INSET = 14;
/** Half of the width that a label may need. */
const LABEL_REACH = 140;

const LOOKS: Record<ShotPhase, Omit<WireProps, 'points'>> = {
  requested: { tone: 'warn', end: 'arrow', isDashed: true },
  delayed: { tone: 'warn', end: 'arrow', isDashed: true },
  watchdog: { tone: 'warn', isDashed: true },
  firing: { tone: 'bad', end: 'arrow', hasTraffic: true },
  done: { tone: 'bad', end: 'arrow' },
  assumed: { tone: 'bad', isDashed: true },
  astray: { tone: 'bad', end: 'arrow' },
  missed: { tone: 'bad', end: 'cross', isDashed: true },
  failed: { tone: 'warn', end: 'cross', isDashed: true },
  abandoned: { tone: 'plain', isDashed: true },
};

interface ShotsProps {
  readonly row: Row;
  readonly shots: readonly ShotView[];
  readonly top: number;
}

/** Each fencing as a wire from the node that fences, through its device, to the machine that it hits. */
export default function Shots(props: ShotsProps) {
  return props.shots.map((shot, lane) => <Shot key={shot.target} {...props} shot={shot} lane={lane} />);
}

function Shot({ row, shots, top, shot, lane }: ShotsProps & { shot: ShotView; lane: number }) {
  const phases = useMessages(phaseMessages);
  const t = useMessages(mechanismMessages);
  const { view, column, isWide } = useDrawing();
  const width = row.columns.length * column;
  const phase = phaseOf(view, shot);
  const victim = shot.hit ?? shot.target;
  const [from, to] = [columnOf(row, shot.by), columnOf(row, victim)];
  const origin = useRef<HTMLDivElement>(null);
  const below = useSmallCard(origin, to < 0 && !isWide ? victim : null);
  const y = (lane + 0.5) * LANE_HEIGHT;
  // Lower lanes begin further out, so that the wires of a fence race nest.
  const spread = (from < to || to < 0 ? 1 : -1) * column * (0.14 + (0.3 * lane) / shots.length);
  // Between two columns, a wire to a card below passes the plugs.
  const gap = Math.min(from + 1, row.columns.length - 1) * column;
  const dropX = below && Math.max(below.left + CARD_INSET, Math.min(below.right - CARD_INSET, gap));
  // Any other machine without a card in this row lies beyond its left edge.
  const edge = isWide ? -SIDE.gap : 0;
  const [fromX, toX] = [
    from < 0 ? edge : (from + 0.5) * column - spread,
    to < 0 ? (dropX ?? edge) : (to + 0.5) * column + spread,
  ];
  const riser = (at: number, x: number): Point[] => (at < 0 ? [] : [[x, top]]);
  const end: Point[] = below ? [[toX, below.y]] : riser(to, toX);
  const reach = Math.min(LABEL_REACH, width / 2);
  const left = Math.max(reach, Math.min(width - reach, (fromX + toX) / 2));
  return (
    <div ref={origin} className={`shot is-${phase} tone-${LOOKS[phase].tone}`} data-shot={shot.target}>
      <Wires>
        <Wire points={[...riser(from, fromX), [fromX, y], [toX, y], ...end]} {...LOOKS[phase]} />
      </Wires>
      <p style={{ left, top: y, maxWidth: width }} title={t.shot[phase](shot)}>
        <b>
          <Glyph name="bolt" /> {shot.device}
        </b>
        <span>
          {shot.by} → {victim} · {phases[phase]}
        </span>
      </p>
    </div>
  );
}
