import { entryOf } from '../../../../kernel/records';
import type { ArrowView, PlacementView } from '../../../../views/placement/placement-view';
import { useMessages } from '../../../messages';
import { useDrawing } from '../drawing';
import { type Point, pointAlong } from '../layout/geometry';
import { Wire, Wires } from '../mechanism/Wire';
import { arrowRoute } from './arrow-routes';
import { placementMessages } from './messages';
import { homeOf, pillBox } from './pills';
import { scoreText } from './score-bars';

/** A constraint's line. A requirement is solid, and a preference dotted. */
export function Arrow({ points, isMandatory }: { points: readonly Point[]; isMandatory: boolean }) {
  return (
    <g className="constraint-arrow">
      <Wire points={points} tone="service" end="arrow" isDashed={!isMandatory} />
    </g>
  );
}

/** The colocation and order constraints between the services. */
export function Arrows({ placement }: { placement: PlacementView }) {
  return placement.arrows.map((arrow) => (
    <Constraint key={`${arrow.kind} ${arrow.from} ${arrow.to}`} placement={placement} arrow={arrow} />
  ));
}

function Constraint({ placement, arrow }: { placement: PlacementView; arrow: ArrowView }) {
  const t = useMessages(placementMessages);
  const { view, layout } = useDrawing();
  const { kind, isMandatory, score } = arrow;

  const [from, to] = [arrow.from, arrow.to].map((id) => {
    const service = placement.services.find((each) => each.id === id);
    const machine = entryOf(view.resources, id)?.places[0]?.machine ?? (service && homeOf(service));
    return machine ? pillBox(layout, placement, id, machine) : null;
  });
  if (!from || !to) return null;

  const { points, side } = arrowRoute(kind, from, to);
  const [left, top] = pointAlong(points, 0.5);

  return (
    <>
      <Wires>
        <Arrow points={points} isMandatory={isMandatory} />
      </Wires>
      <p className="arrow-name" data-side-of={side} style={{ left, top }}>
        <span className="spoken">{t.constraint[kind](arrow.from, arrow.to)}</span>
        <span aria-hidden="true">{t.arrow[kind]}</span>
        {!isMandatory && <small>{score === undefined ? t.optional : scoreText(score)}</small>}
      </p>
    </>
  );
}
