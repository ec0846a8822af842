import type { BackendView, RouterView } from '../../../../views/role-view';
import { useMessages } from '../../../messages';
import { useDrawing } from '../drawing';
import type { Unit } from '../layout/arrangement';
import { bottomOf, lengthOf, type Point, pointAlong, rightOf } from '../layout/geometry';
import { type Layout, unitOf } from '../layout/layout';
import { arcRoute, gapRoute } from '../layout/routes';
import { Wire } from '../mechanism/Wire';
import { balancerMessages } from './balancer-messages';
import './services.css';

/** A shorter arrow has no room for its name. */
const NAMED_FROM = 18;

/** The advertisements between the routers, and the requests' way from HAProxy to its backends. */
export default function BalancerLines() {
  const { view, scene } = useDrawing();
  const { routers, proxies } = view.roles;
  const masters = view.policy.showsFaults ? routers.filter(({ state }) => state === 'MASTER') : [];
  const servers = scene.clients.flatMap(({ targets }) => targets);

  return (
    <>
      {proxies
        .filter(({ machine, isRunning }) => isRunning && servers.includes(machine))
        .flatMap(({ machine, backends }) =>
          // The ways share a stretch, and those in use are drawn on top.
          backends
            .toSorted((a, b) => Number(a.isUp && !a.isSpare) - Number(b.isUp && !b.isSpare))
            .map((backend) => <Forward key={`${machine} ${backend.machine}`} proxy={machine} backend={backend} />),
        )}
      {masters.flatMap((master) =>
        routers
          // A router in the FAULT state doesn't listen.
          .filter((each) => each !== master && each.address === master.address && each.state !== 'FAULT')
          .map((router) => (
            <Advert key={`${master.address} ${master.machine} ${router.machine}`} master={master} router={router} />
          )),
      )}
    </>
  );
}

function advertRoute(layout: Layout, from: Unit, to: Unit): Point[] {
  const step = layout.units.indexOf(to) - layout.units.indexOf(from);
  if (step === 1) return gapRoute(layout, from, to, 0.3);
  return step === -1 ? gapRoute(layout, to, from, 0.7).toReversed() : arcRoute(layout, from, to, 0.5);
}

function Advert({ master, router }: { master: RouterView; router: RouterView }) {
  const t = useMessages(balancerMessages);
  const { layout } = useDrawing();
  const from = unitOf(layout, master.machine);
  const to = unitOf(layout, router.machine);
  if (!from || !to) return null;

  const route = advertRoute(layout, from, to);
  const isHeard = router.hears.includes(master.machine);
  const [x, y] = pointAlong(route, 0.5);
  return (
    <svg
      className="wires"
      role="img"
      aria-label={t.hears(router.machine, master.machine, isHeard)}
      data-advert={isHeard ? 'heard' : 'lost'}
    >
      {isHeard ? (
        <Wire points={route} tone="storage" end="arrow" />
      ) : (
        <Wire points={route} tone="bad" end="cross" isDashed />
      )}
      {!layout.isRow && lengthOf(route) >= NAMED_FROM && (
        <text className="advert-name" x={x + 15} y={y + 5}>
          {t.advert}
        </text>
      )}
    </svg>
  );
}

/** Left of a column, or below a row. Each proxy has a lane of its own. */
function forwardRoute(layout: Layout, from: Unit, to: Unit): Point[] {
  const offset = 34 - 12 * (layout.units.indexOf(from) % 2);
  if (layout.isRow) {
    const y = bottomOf(from.box) + offset - 6;
    const end = to.box.left + offset;
    return [
      [rightOf(from.box) - 24, bottomOf(from.box)],
      [rightOf(from.box) - 24, y],
      [end, y],
      [end, bottomOf(to.box) + 1],
    ];
  }

  const x = from.box.left - offset;
  const start = from.box.top + from.box.height / 2;
  const end = to.box.top + to.box.height * (offset / 50);
  return [
    [from.box.left, start],
    [x, start],
    [x, end],
    [to.box.left - 1, end],
  ];
}

function Forward({ proxy, backend }: { proxy: string; backend: BackendView }) {
  const t = useMessages(balancerMessages);
  const { scene, layout } = useDrawing();
  const from = unitOf(layout, proxy);
  const to = unitOf(layout, backend.machine);
  if (!from || !to) return null;

  const route = forwardRoute(layout, from, to);
  const isUp = backend.isUp === true;
  return (
    <svg
      className="wires"
      role="img"
      aria-label={backend.isSpare ? t.spares(proxy, backend.machine) : t.forwards(proxy, backend.machine, isUp)}
      data-side={scene.sides.get(proxy)}
      data-backend={backend.machine}
      data-up={isUp}
    >
      {isUp && !backend.isSpare ? (
        <Wire points={route} tone="service" end="arrow" />
      ) : (
        <Wire points={route} tone="plain" end={isUp ? 'arrow' : 'cross'} isDashed />
      )}
    </svg>
  );
}
