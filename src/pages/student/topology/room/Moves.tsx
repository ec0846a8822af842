import { useDrawing } from '../drawing';
import { unitOf } from '../layout/layout';
import { arcRoute } from '../layout/routes';
import { Wire, Wires } from '../mechanism/Wire';
import { movesOf } from '../scene/services';

const REACH = 0.85;

/** An arrow from the machine that a service has left to the one that runs it now. */
export function Moves() {
  const { view, scene, layout } = useDrawing();
  const moves = Map.groupBy(movesOf(view), ({ from, to }) => `${from} ${to}`);

  return (
    <Wires>
      {[...moves].map(([key, [move]]) => {
        const from = unitOf(layout, move.from);
        const to = unitOf(layout, move.to);
        // In the details, corosync's links run there, and the machine says where its service went.
        if (!from || !to || scene.isDetailed) return null;

        return (
          <g key={key} className="move" data-side={scene.sides.get(move.to)}>
            <Wire points={arcRoute(layout, from, to, layout.isRow ? REACH / 2 : REACH)} tone="service" end="arrow" />
          </g>
        );
      })}
    </Wires>
  );
}
