import type { ShotView } from '../../../../views/mechanism-view';
import { useDrawing } from '../drawing';
import { controllerOfShot, stopOfShot } from '../fence-controllers';
import { powerRoute } from '../layout/cable-routes';
import { type Point, partOf, pointAlong } from '../layout/geometry';
import { unitOf } from '../layout/layout';
import { arcRoute, requestRoute } from '../layout/routes';
import { fencingWayOf, sbdDiskOf } from '../sbd/fencing';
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

/** How far along its way the bolt has come. Once it has struck, it is on the machine. */
const PROGRESS: Partial<Record<ShotPhase, number>> = {
  requested: 0.25,
  delayed: 0.25,
  watchdog: 0.5,
  firing: 0.7,
  astray: 0.7,
  missed: 0.4,
  failed: 0.4,
};

/** The agent has cut the power, and has yet to report that. */
const HIT = 0.94;
const BOLT_RADIUS = 13;

/** Each fencing as an arrow from the node that fences to the machine that it hits. */
export function Shots() {
  const { view, scene } = useDrawing();
  return (
    <Wires>
      {view.mechanism.shots.map((shot, lane) => (
        <g key={shot.target} className={`shot is-${phaseOf(view, shot)}`} data-side={scene.sides.get(shot.by)}>
          <Shot shot={shot} lane={lane} />
        </g>
      ))}
    </Wires>
  );
}

/** An arrow that leads through a controller goes on from there only once that has acted. */
function Shot({ shot, lane }: { shot: ShotView; lane: number }) {
  const { view, scene, layout } = useDrawing();
  const from = unitOf(layout, shot.by);
  const to = unitOf(layout, shot.hit ?? shot.target);
  if (!from || !to) return null;

  const phase = phaseOf(view, shot);
  const way = fencingWayOf(view, shot.target);
  const hasSlots = scene.focus === 'watchdog' || layout.stores.some(({ disk }) => sbdDiskOf(view, disk?.id));
  // Nothing travels between the nodes: the one waits, and the other finds the message on the disk, or loses quorum.
  if (way === 'watchdog' ? shot.state !== 'failed' : way === 'message' && hasSlots) return null;

  const base = controllerOfShot(view, shot) && layout.base;
  const isStopped = phase === 'firing' && stopOfShot(view, shot);
  if (!base) {
    const route = arcRoute(layout, from, to, lane % 2 === 0 ? 0.95 : 0.5);
    const hasHit = shot.hit === shot.target;
    // Until a retry gets further than the attempt before it, the fencing is still failing.
    const isFailing = isStopped || (shot.isRetry && phase !== 'astray' && !hasHit);
    if (PROGRESS[phase] !== undefined)
      return (
        <Bolt
          route={route}
          phase={isFailing ? 'failed' : phase}
          share={hasHit ? HIT : undefined}
          isMessage={way === 'message'}
        />
      );

    return scene.isDetailed && <Wire points={route} {...LOOKS[phase]} />;
  }

  return (
    <>
      <Wire points={requestRoute(layout, from, base, lane)} {...LOOKS[isStopped ? 'failed' : phase]} />
      {(shot.hit !== null || phase === 'done') && <Wire points={powerRoute(layout, to)} {...LOOKS.done} />}
    </>
  );
}

interface BoltProps {
  readonly route: readonly Point[];
  readonly phase: ShotPhase;
  /** How far it has come. By default its phase tells. */
  readonly share?: number;
  /** SBD sends an envelope instead. */
  readonly isMessage?: boolean;
}

export function Bolt({ route, phase, share = PROGRESS[phase] ?? 0, isMessage }: BoltProps) {
  const { end } = LOOKS[phase];
  const ownTone = isMessage ? 'storage' : 'service';
  const tone = end === 'cross' || phase === 'astray' ? 'bad' : ownTone;
  const [x, y] = pointAlong(route, share);

  return (
    <>
      <Wire points={route} tone={tone} end={end} isDashed />
      <Wire points={partOf(route, share)} tone={tone} />
      <g className={`bolt tone-${tone}`} style={{ translate: `${Math.max(BOLT_RADIUS, x)}px ${y}px` }}>
        <circle r={BOLT_RADIUS} />
        {isMessage ? (
          <path className="envelope" d="M-7 -5h14v10h-14zl7 6l7 -6" />
        ) : (
          <path d="M2 -9L-6 2h5l-1 7 8-11h-5z" />
        )}
      </g>
    </>
  );
}
