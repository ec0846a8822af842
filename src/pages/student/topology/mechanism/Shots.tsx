import type { ShotView } from '../../../../engine/views/mechanism-view';
import { useMessages } from '../../../messages';
import { columnOf, type Row } from '../arrange';
import { SIDE, useDrawing } from '../drawing';
import { Glyph } from '../Glyph';
import { mechanismMessages } from './messages';
import { phaseOf, type ShotPhase } from './shot-phase';
import { type Point, Wire, type WireProps, Wires } from './Wire';

export const LANE_HEIGHT = 25;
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

/** Each fencing as a wire from the node that fences, through its device, to the machine that it hits. */
export function Shots({ row, shots, top }: { row: Row; shots: readonly ShotView[]; top: number }) {
  const t = useMessages(mechanismMessages);
  const { view, column, isWide } = useDrawing();
  const width = row.columns.length * column;
  return shots.map((shot, lane) => {
    const phase = phaseOf(view, shot);
    const victim = shot.hit ?? shot.target;
    const [from, to] = [columnOf(row, shot.by), columnOf(row, victim)];
    const y = (lane + 0.5) * LANE_HEIGHT;
    // Lower lanes begin further out, so that the wires of a fence race nest.
    const spread = (from < to || to < 0 ? 1 : -1) * column * (0.14 + (0.3 * lane) / shots.length);
    // A machine that has no card in this row lies beyond its left edge.
    const edge = isWide ? -SIDE.gap : 0;
    const [fromX, toX] = [
      from < 0 ? edge : (from + 0.5) * column - spread,
      to < 0 ? edge : (to + 0.5) * column + spread,
    ];
    const riser = (at: number, x: number): Point[] => (at < 0 ? [] : [[x, top]]);
    const reach = Math.min(LABEL_REACH, width / 2);
    const left = Math.max(reach, Math.min(width - reach, (fromX + toX) / 2));
    return (
      <div key={shot.target} className={`shot is-${phase} tone-${LOOKS[phase].tone}`} data-shot={shot.target}>
        <Wires>
          <Wire points={[...riser(from, fromX), [fromX, y], [toX, y], ...riser(to, toX)]} {...LOOKS[phase]} />
        </Wires>
        <p style={{ left, top: y, maxWidth: width }} title={t.shot[phase](shot)}>
          <b>
            <Glyph name="bolt" /> {shot.device}
          </b>
          <span>
            {shot.by} → {victim} · {t.phase[phase]}
          </span>
        </p>
      </div>
    );
  });
}
