import { entryOf } from '../../kernel/records';
import type { World } from '../../world/world';

/** A server that opens or closes its port leaves no history, but begins or ends an outage for its clients. */
const hasNews = (last: World | undefined, world: World): boolean =>
  world.history !== last?.history ||
  Object.values(world.machines).some(
    ({ name, network }) => network.sockets !== entryOf(last.machines, name)?.network.sockets,
  );

/** So does one that is suspended or continued. */
const hasSuspension = (last: World | undefined, world: World): boolean =>
  Object.values(world.machines).some(({ name, network, processes }) => {
    const earlier = entryOf(last?.machines, name)?.processes;
    if (earlier === processes) return false;

    return network.sockets.some(({ pid }) => (processes[pid]?.state === 'T') !== (earlier?.[pid]?.state === 'T'));
  });

/** Adds a world to those of a replay, if something has happened since the last. */
export function keepMoment(moments: World[], world: World): void {
  const last = moments.at(-1);
  if (hasNews(last, world) || hasSuspension(last, world)) moments.push(world);
}
