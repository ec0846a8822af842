import { rivalWriters } from '../../disks/disk-state';
import { type Drawing, useDrawing } from '../drawing';
import { middleOf, type Point, rightOf, roundedPath } from '../layout/geometry';
import { type Layout, unitOf } from '../layout/layout';
import { networkOfAddress } from '../layout/networks';
import { baseRoute, cableRoute, clientRoute, portOn, switchOf } from '../layout/routes';
import { Wire, Wires } from '../mechanism/Wire';
import { shownClients } from './Clients';
import { CutPaths } from './CutPaths';
import { cableStyle, PULLED } from './cable-look';
import { writersOf } from './Disks';

/** All cables of one network: to the ports, the BMCs and the PDUs. */
function cablesOf(layout: Layout, network: string): Point[][] {
  const from = switchOf(layout, network);
  return layout.units.flatMap((unit) => {
    const ports = unit.ports.filter((port) => port.network === network);
    const cables = ports.map((port) => cableRoute(layout, unit, port, port.nic.plugged ? 0 : PULLED));
    if (unit.bmc?.network === network) cables.push(cableRoute(layout, unit, unit.bmc));

    const cord = unit.machine?.hardware?.cords.findLast((each) => each.network === network);
    const strip = unit.rack.strips.find(({ pdu }) => pdu === cord?.pdu);
    if (from && strip)
      cables.push([
        [rightOf(from), middleOf(from)],
        [strip.box.left, middleOf(from)],
      ]);
    return cables;
  });
}

/** The cables that glow: those that carry a client's requests, or writes to a disk. */
function trafficOf({ view, layout, subject }: Drawing) {
  const cableTo = (machine: string, network: string | null) => {
    const unit = unitOf(layout, machine);
    return cableRoute(layout, unit, portOn(unit, network));
  };

  const requests = shownClients(subject === 'cluster' ? view.clients : []).map(({ address, servedBy, holders }) => ({
    tone: holders.length > 1 ? 'bad' : 'good',
    routes: (servedBy === null ? [] : holders).map((holder) => cableTo(holder, networkOfAddress(view, address))),
  }));
  const writes = view.disks.flatMap((disk) => {
    const rivals = rivalWriters(view, disk);
    const writers = subject === 'storage' ? writersOf(disk) : rivals;
    if (writers.length === 0) return [];
    return {
      tone: rivals.length > 0 ? 'bad' : 'storage',
      routes: [...writers, disk.server].map((name) => cableTo(name, disk.network)),
    };
  });
  return [...requests, ...writes];
}

export function Cabling() {
  const drawing = useDrawing();
  const { view, layout } = drawing;
  const traffic = trafficOf(drawing);
  return (
    <Wires>
      {['good', 'storage', 'bad'].map((tone) => {
        const routes = traffic.flatMap((each) => (each.tone === tone ? each.routes : []));
        return <path key={tone} className={`cable-glow tone-${tone}`} d={routes.map(roundedPath).join('')} />;
      })}
      {layout.switches.map(({ network }) => (
        <path
          key={network}
          className="cable"
          style={cableStyle(drawing, network)}
          d={[...cablesOf(layout, network), baseRoute(layout, network)].map(roundedPath).join('')}
        />
      ))}
      {layout.switches.map(({ network }) => (
        <CutPaths key={network} network={network} />
      ))}
      {shownClients(view.clients).map(({ address, servedBy }, at) => {
        const box = layout.clients[at];
        const route = box ? clientRoute(layout, box, networkOfAddress(view, address)) : [];
        const isDown = servedBy === null;
        return (
          route.length > 0 && (
            <Wire key={address} points={route} tone={isDown ? 'bad' : 'good'} isDashed={isDown} end="arrow" />
          )
        );
      })}
    </Wires>
  );
}
