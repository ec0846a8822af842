import { entryOf } from '../../../../kernel/records';
import { classes, useDrawing } from '../drawing';
import type { Rail, Unit } from '../layout/arrangement';
import { baseRoute, cableRoute, labelRoute, pointOn } from '../layout/cable-routes';
import { type Point, roundedPath, severedPath } from '../layout/geometry';
import { type Socket, socketsOf } from '../layout/ports';
import { Wires } from '../mechanism/Wire';
import { cableStyle } from './cable-look';

const isPulled = ({ ports, cords }: Unit, socket: Socket) =>
  ports.some((port) => port === socket && !port.nic.plugged) || cords.some((cord) => cord === socket && cord.isPulled);

/** Each network and each source of power: a trunk along the machines, and a cable to each. */
export function Cabling() {
  const { layout } = useDrawing();
  return (
    <Wires>
      {layout.rails.map((rail) => (
        <Trunk key={rail.key} rail={rail} />
      ))}
    </Wires>
  );
}

function Trunk({ rail }: { rail: Rail }) {
  const drawing = useDrawing();
  const { view, scene, layout } = drawing;
  const breaks = scene.networks.get(rail.key);
  const taps = layout.units.flatMap((unit) =>
    socketsOf(unit).flatMap((socket) =>
      socket.rail === rail.key ? { unit, socket, point: pointOn(layout, rail, socket.at) } : [],
    ),
  );
  const first = taps[0];
  const last = taps.at(-1);
  if (!first || !last) return null;

  const whole: Point[][] = [
    [...labelRoute(layout, rail), first.point],
    [last.point, ...baseRoute(layout, rail.key)],
  ];
  const cut: Point[][] = [];
  for (const [at, { unit, point }] of taps.entries()) {
    const previous = taps[at - 1];
    const isCut = previous?.unit !== unit && breaks?.before.includes(unit.key);
    if (previous) (isCut ? cut : whole).push([previous.point, point]);
  }

  const isInactive = entryOf(view.networks, rail.key)?.active === false;
  return (
    <g className={classes('cable', isInactive && 'is-dead')} style={cableStyle(drawing, rail.network)}>
      <path d={whole.map(roundedPath).join('')} />
      {cut.length > 0 && <path className="cut-path" d={cut.map(severedPath).join('')} />}
      {taps.map(({ unit, socket }) => (
        <Cable key={socket.at} unit={unit} socket={socket} isCut={breaks?.isolated.includes(unit.key)} />
      ))}
    </g>
  );
}

function Cable({ unit, socket, isCut }: { unit: Unit; socket: Socket; isCut?: boolean }) {
  const { layout } = useDrawing();
  const route = cableRoute(layout, unit, socket);
  const cord = unit.cords.find((each) => each === socket);

  if (isPulled(unit, socket))
    return (
      <g
        className={classes(cord && 'cord', 'is-pulled')}
        transform={`translate(${route[0]}) rotate(${layout.isRow ? 90 : 0})`}
      >
        <path d="M0 0q-16 0-18 14" />
        <rect x={-23} y={13} width={10} height={10} rx={1} />
        {cord ? <path d="M-21 24v5m6 0v-5" strokeWidth={2} /> : <path d="M-22 24v6h8v-6" strokeWidth={1.5} />}
      </g>
    );
  if (isCut) return <path className="cut-path" d={severedPath(route)} />;

  const isDead = cord ? !cord.isOutletOn : socket !== unit.bmc && unit.machine?.power === 'off';
  return <path className={classes(cord && 'cord', isDead && 'is-dead')} d={roundedPath(route)} />;
}
