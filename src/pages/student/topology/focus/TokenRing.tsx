import { useMessages } from '../../../messages';
import { useDrawing } from '../drawing';
import type { Unit } from '../layout/arrangement';
import { bottomOf, centreOf, type Point } from '../layout/geometry';
import { type Layout, unitOf } from '../layout/layout';
import { gapRoute } from '../layout/routes';
import { useNow } from '../mechanism/StageClock';
import { Token } from '../mechanism/Token';
import { Wire, Wires } from '../mechanism/Wire';
import { Dial } from './Dial';
import { focusMessages } from './messages';

const DEPTH = 40;

/** Straight to a neighbour, and to any other node below the row. */
function hopRoute(layout: Layout, first: Unit, second: Unit): Point[] {
  if (layout.units.indexOf(second) - layout.units.indexOf(first) === 1) return gapRoute(layout, first, second, 0.5);

  const edge = bottomOf(first.box);
  return [
    [centreOf(first.box), edge],
    [centreOf(first.box), edge + DEPTH],
    [centreOf(second.box), edge + DEPTH],
    [centreOf(second.box), edge],
  ];
}

/** The ring with its token, the timeouts of the nodes that miss it, and the pause that holds it up. */
export function TokenRing() {
  const { view, layout } = useDrawing();
  const [ring] = view.mechanism.rings.toSorted((a, b) => b.members.length - a.members.length);
  const members = layout.units.filter(({ key, partition }) => (ring ? ring.members.includes(key) : partition));

  const hops = members.flatMap((first, at) =>
    members
      .slice(at + 1)
      .map((second) => ({ from: first.key, to: second.key, route: hopRoute(layout, first, second) })),
  );
  return (
    <>
      <Wires>
        {hops.map(({ from, to, route }) => (
          <Wire key={`${from} ${to}`} points={route} tone="idle" />
        ))}
      </Wires>
      {ring && <Token ring={ring} arcs={hops} />}
      <Timers />
    </>
  );
}

function Timers() {
  const t = useMessages(focusMessages);
  const { view, layout } = useDrawing();
  const now = useNow();

  const timeouts = layout.units.map(({ key, box, machine }) => {
    const wait = view.mechanism.waits.find((each) => each.machine === key);
    const isMissed = view.mechanism.rings.some(({ lostAt }) => lostAt?.to === key);
    if (machine?.power !== 'running' || isMissed || (wait?.kind !== 'token' && wait?.kind !== 'consensus')) return null;

    const left = Math.max(0, wait.until - now);
    const share = left / (wait.until - wait.since);
    return <Dial key={key} over={box} tone="warn" time={left} share={share} name={t.phase[wait.kind]} isNamed />;
  });

  const pauses = view.mechanism.focus?.pauses?.map(({ machine, since }) => {
    const unit = unitOf(layout, machine);
    return (
      unit && <Dial key={machine} over={unit.box} tone="ice" time={now - since} share={0} name={t.paused} isNamed />
    );
  });

  return (
    <>
      {timeouts}
      {pauses}
    </>
  );
}
