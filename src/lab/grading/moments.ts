import { entryOf } from '../../kernel/records';
import type { World } from '../../world/world';

/** Adds a world to those of a replay, if something has happened since the last. */
export function keepMoment(moments: World[], world: World): void {
  const last = moments.at(-1);
  // A server that opens or closes its port leaves no history, but begins or ends an outage for its clients.
  const socketsDiffer = () =>
    Object.values(world.machines).some(
      ({ name, network }) => network.sockets !== entryOf(last?.machines, name)?.network.sockets,
    );
  if (world.history !== last?.history || socketsDiffer()) moments.push(world);
}
