import type { ShotView } from '../../../../views/mechanism-view';
import { useDrawing } from '../drawing';
import { controllerOfShot, stopOfShot } from '../fence-controllers';
import { unitOf } from '../layout/layout';
import { powerRoute, requestRoute, shotRoute } from '../layout/routes';
import { phaseOf, type ShotPhase } from './shot-phase';
import { Wire, type WireProps, Wires } from './Wire';

const LOOKS: Record<ShotPhase, Omit<WireProps, 'points'>> = {
  requested: { tone: 'warn', end: 'arrow', isDashed: true },
  delayed: { tone: 'warn', end: 'arrow', isDashed: true },
  watchdog: { tone: 'warn', isDashed: true },
  firing: { tone: 'bad', end: 'arrow', hasTraffic: true },
  done: { tone: 'bad', end: 'arrow' },
  assumed: { tone: 'bad', isDashed: true },
  astray: { tone: 'bad', end: 'arrow' },
  missed: { tone: 'bad', end: 'cross', isDashed: true },
  failed: { tone: 'bad', end: 'cross', isDashed: true },
  abandoned: { tone: 'plain', isDashed: true },
};

/** Each fencing as an arrow from the node that fences to the machine that it hits. */
export function Shots() {
  const { view } = useDrawing();
  return (
    <Wires>
      {view.mechanism.shots.map((shot, lane) => (
        <g key={shot.target} className={`shot is-${phaseOf(view, shot)}`}>
          <Shot shot={shot} lane={lane} />
        </g>
      ))}
    </Wires>
  );
}

/** An arrow that leads through a controller goes on from there only once that has acted. */
function Shot({ shot, lane }: { shot: ShotView; lane: number }) {
  const { view, layout } = useDrawing();
  const from = unitOf(layout, shot.by);
  const to = unitOf(layout, shot.hit ?? shot.target);
  if (!from || !to) return null;

  const phase = phaseOf(view, shot);
  const base = controllerOfShot(view, shot) && layout.base;
  if (!base) return <Wire points={shotRoute(from, to, lane)} {...LOOKS[phase]} />;

  const isStopped = phase === 'firing' && stopOfShot(view, shot);
  return (
    <>
      <Wire points={requestRoute(from, base, lane)} {...LOOKS[isStopped ? 'failed' : phase]} />
      {(shot.hit !== null || phase === 'done') && <Wire points={powerRoute(base, to)} {...LOOKS.done} />}
    </>
  );
}
