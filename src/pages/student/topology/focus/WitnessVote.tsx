import { useDrawing } from '../drawing';
import { bottomOf, centreOf, curve, pointAlong, roundedPath, severedPath, sum } from '../layout/geometry';
import { Wires } from '../mechanism/Wire';

/** How far the vote travels towards the nodes that get it, as a share of their connections. */
const REACH = 0.62;

/** The quorum device's connection to each node, and its vote on the way to those that get it. */
export function WitnessVote() {
  const { units } = useDrawing().layout;
  const witness = units.find(({ kind }) => kind === 'witness');
  if (!witness) return null;

  const isOff = witness.machine?.power !== 'running';
  const middle = centreOf(witness.box);
  const top = bottomOf(witness.box);
  const connections = units.flatMap(({ key, box, machine }) => {
    if (!machine?.qdevice) return [];

    const x = centreOf(box);
    const start = middle + (x - middle) / 6;
    const end = box.top;
    const bend = (top + end) / 2;
    return { key, state: machine.qdevice.state, route: curve([start, top], [start, bend], [x, bend], [x, end]) };
  });

  const spots = connections.flatMap(({ state, route }) => (state === 'vote' ? [pointAlong(route, REACH)] : []));
  const mean = (axis: 0 | 1) => sum(spots.map((spot) => spot[axis])) / spots.length;
  return (
    <>
      <Wires>
        {connections.map(({ key, state, route }) => (
          <path
            key={key}
            className="witness-line"
            data-state={isOff ? 'no-vote' : state}
            d={state === 'disconnected' && !isOff ? severedPath(route) : roundedPath(route)}
          />
        ))}
      </Wires>
      {spots.length > 0 && <i className="witness-vote" style={{ translate: `${mean(0)}px ${mean(1)}px` }} />}
    </>
  );
}
