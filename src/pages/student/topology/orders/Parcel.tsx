import { useDrawing } from '../drawing';
import { type Point, pointAlong } from '../layout/geometry';

const SIZE = 14;

/** The latest order on a customer's line. It is hollow while it waits for an answer, and a new one drops in. */
export function Parcel({ route, server }: { route: readonly Point[]; server: string }) {
  const attempt = useDrawing().view.orders?.attempts.findLast((each) => each.server === server);
  if (!attempt || attempt.outcome === 'refused') return null;

  const [x, y] = pointAlong(route, 0.5);
  return (
    <rect
      key={attempt.id}
      className="parcel"
      data-outcome={attempt.outcome}
      x={x - SIZE / 2}
      y={y - SIZE / 2}
      width={SIZE}
      height={SIZE}
      rx={3}
    />
  );
}
