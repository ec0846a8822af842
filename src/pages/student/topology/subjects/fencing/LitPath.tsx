import { useDrawing } from '../../drawing';
import { baseRoute, cableRoute, labelRoute, portOn, powerRoute, railOf } from '../../layout/cable-routes';
import { type Point, roundedPath } from '../../layout/geometry';
import { type Layout, unitOf } from '../../layout/layout';
import { powerRail } from '../../layout/ports';
import { Wire, Wires } from '../../mechanism/Wire';
import { hopOf, type TargetedPath, toneOf } from './path-groups';

/** Along the network to the BMC that has the path's address, or through a PDU or the hypervisor to a cord. */
function onwardRoute(layout: Layout, path: TargetedPath, network: string | undefined): Point[] {
  const victim = unitOf(layout, hopOf(path, 'machine')?.code);
  const bmc = hopOf(path, 'bmc');
  if (bmc) {
    const owner = victim ?? layout.units.find(({ machine }) => machine?.hardware?.bmc?.address === bmc.code);
    return cableRoute(layout, owner, owner?.bmc);
  }

  const manager = hopOf(path, 'hypervisor') ?? hopOf(path, 'vcenter');
  const pdu = manager ? null : hopOf(path, 'pdu')?.code;
  if (pdu === undefined) return [];
  if (layout.base) return [...baseRoute(layout, network), ...(victim ? powerRoute(layout, victim) : [])];

  const cord = victim?.cords.find((each) => each.pdu === pdu);
  return [
    ...labelRoute(layout, railOf(layout, network)).toReversed(),
    ...labelRoute(layout, railOf(layout, powerRail(pdu))),
    ...cableRoute(layout, victim, cord),
  ];
}

/** Lights the cables that a fence agent's request takes, as far as it gets. */
export function LitPath({ path }: { path: TargetedPath }) {
  const { view, layout } = useDrawing();
  const stop = path.problem?.tone === 'bad' && !path.problem.isSilent ? path.problem.hop : undefined;
  if (!path.isTried || stop === 'asker' || stop === 'device') return null;

  const diskName = hopOf(path, 'disk')?.text;
  const disk = view.disks.find(({ server, name }) => `${server}:${name}` === diskName);
  const array = unitOf(layout, disk?.server);
  const network = disk?.network ?? hopOf(path, 'network')?.code;
  const askers = hopOf(path, 'asker')?.code?.split(' ') ?? [];
  const shot = view.mechanism.shots.find(({ by, target }) => target === path.target && askers.includes(by));
  const asker = unitOf(layout, shot?.by ?? askers[0]);
  const up = cableRoute(layout, asker, portOn(asker, network)).toReversed();
  const down = disk ? cableRoute(layout, array, portOn(array, network)) : onwardRoute(layout, path, network);
  const points = stop === 'network' ? up : [...up, ...down];
  if (points.length === 0) return null;

  const tone = toneOf([path]);
  return (
    <div className="lit-path">
      <Wires>
        <path className={`cable-glow tone-${tone}`} d={roundedPath(points)} />
        <Wire
          points={points}
          tone={tone}
          end={stop ? 'cross' : 'arrow'}
          hasTraffic={path.activity?.state === 'running'}
        />
      </Wires>
    </div>
  );
}
