import { cutsOn } from '../cuts';
import { useDrawing } from '../drawing';
import { roundedPath } from '../layout/geometry';
import { unitOf } from '../layout/layout';
import { cableRoute, portOn } from '../layout/routes';
import { Wire } from '../mechanism/Wire';

/** Clear of the plug, in CSS px. */
const FILTER_GAP = 12;

/** Marks the cables of lost packets. A faulty network drops them in its switch, and a packet filter at its machine. */
export function CutPaths({ network }: { network: string }) {
  const { view, layout } = useDrawing();
  const cableTo = (machine: string, gap = 0) => {
    const unit = unitOf(layout, machine);
    const port = portOn(unit, network);
    return port?.nic.plugged ? cableRoute(layout, unit, port, gap) : [];
  };

  const isRing = layout.units.some(({ machine }) => machine?.rings?.includes(network));
  const blocks = view.blocks.filter(
    (block) =>
      block.network === network &&
      block.services.some((service) => (service === 'corosync' ? isRing : service === 'qnetd' || service === 'iscsi')),
  );
  // The larger side's cables stay whole, so that it is plain who is cut off.
  const cutOff = cutsOn(view, network).flatMap(([side, others]) =>
    side.length < others.length ? side : [...side, ...others],
  );
  const ends = new Set([...cutOff, ...blocks.flatMap(({ from, to }) => [from, to])]);
  const path = [...ends].map((machine) => roundedPath(cableTo(machine))).join('');
  if (path === '') return null;

  return (
    <g className="cut-path">
      <path d={path} />
      <path d={path} />
      {[...new Set(blocks.map(({ by }) => by))].map((machine) => {
        const points = cableTo(machine, FILTER_GAP).slice(-2);
        return points.length > 0 && <Wire key={machine} points={points} tone="bad" end="cross" />;
      })}
    </g>
  );
}
