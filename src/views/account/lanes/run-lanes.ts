import { entryOf } from '../../../kernel/records';
import type { HistoryEntry } from '../../../world/history';
import type { Millis } from '../../../world/time';
import type { World } from '../../../world/world';
import { effectOf, machineNamed } from '../../fence-view';
import { fencingsOf } from '../../fencings';
import type { Account } from '../account-view';
import { type Sightings, sightingsOf } from '../sightings';
import { type Bar, type Lane, LEAD_MS, type RunLanes, type Strike } from './lane-view';
import { machineBars } from './machine-lane';
import { type Served, serviceBars, servingBars } from './service';
import { timerBars, type WaitSample } from './timers';

/** The first service that clients use and that runs in one place. Booth's own group serves no client. */
function servedIn({ conditions, observation }: Sightings): Served | undefined {
  const service = observation.services
    .map((each) => each.service)
    .filter(({ primitives }) => !primitives.some(({ type }) => type === 'booth-site'))
    .find(({ id, kind }) => kind !== 'clone' && conditions.some(({ subject }) => subject === id));
  const primitive = service?.primitives.at(-1)?.id;

  return primitive === undefined ? undefined : { primitive, isPromotable: service?.kind === 'promotable' };
}

function strikesIn(world: World): Strike[] {
  return fencingsOf(world.history, (node) => machineNamed(world, node)).flatMap((fencing) => {
    const { hit } = fencing;
    return hit?.machine ? { by: effectOf(world, fencing).by, target: hit.machine, time: hit.time } : [];
  });
}

function shifted({ from, to, timeout, ...bar }: Bar, by: Millis): Bar {
  const moved = { ...bar, from: from + by, to: to + by };
  return timeout ? { ...moved, timeout: { since: timeout.since + by, until: timeout.until + by } } : moved;
}

/** Between sites, the actors are booth's members. The other nodes only stand by, unless something happens to them. */
function isBystander({ machine, bars }: Lane, start: World): boolean {
  const members = Object.values(start.machines).filter(({ booth }) => booth?.length);
  if (members.length === 0 || members.some(({ name }) => name === machine)) return false;

  return bars.every(({ to }) => to <= start.now);
}

/** The lanes of a recorded run: one for each node or other machine that waits, and one for the service if there is one. */
export function lanesOfRun(
  worlds: readonly [World, ...World[]],
  samples: readonly WaitSample[],
  account: Account,
): RunLanes {
  const [first] = worlds;
  const [last = first, ...earlier] = worlds.toReversed();
  const history: readonly HistoryEntry[] = last.history;
  const served = servedIn(sightingsOf(last, earlier));
  const serving = served ? servingBars(served, history, last.now, (node) => machineNamed(last, node)) : [];
  const machines = Object.values(last.machines);
  const bars = [...timerBars(samples), ...serving];
  const quorate = machines.flatMap(({ name, corosync }) => (corosync?.quorum.quorate ? name : []));

  const lanes = machines
    .filter(
      ({ name, corosync, booth }) =>
        corosync ||
        booth?.length ||
        entryOf(first.machines, name)?.corosync ||
        bars.some(({ machine }) => machine === name),
    )
    .map(({ name }): Lane => ({ machine: name, bars: machineBars(name, { history, end: last.now, quorate, bars }) }))
    .filter((lane) => !isBystander(lane, first));
  if (served && account.outages) lanes.push({ machine: null, bars: serviceBars([account], serving, last.now) });

  return {
    lanes: lanes.map(({ machine, bars }) => ({
      machine,
      bars: bars.filter(({ to }) => to > first.now - LEAD_MS).map((bar) => shifted(bar, -first.now)),
    })),
    strikes: strikesIn(last)
      .filter(({ time }) => time >= first.now)
      .map((strike) => ({ ...strike, time: strike.time - first.now })),
  };
}
