/** Completes the state of daemons that an earlier release started, and that have run ever since. */
import { nodeIdRange } from '../../corosync/quorum';
import { readServerConfig, storedSettings } from '../../programs/network/ssh/server-config';
import type { PendingEvent } from '../../world/event';
import type { Machine, MachineState } from '../../world/machine';
import type { World } from '../../world/world';
import { mapList, mapRecord, mapStates, withFields } from './systems';

/** Before 0.8.0, sshd read its files again at each login. */
function withSshdSettings(state: MachineState): MachineState {
  const units = mapRecord(state.units, (unit, name) =>
    /^sshd?\.service$/.test(name) && unit.mainPid && !unit.settings
      ? { ...unit, settings: storedSettings(readServerConfig(state as Machine).values) }
      : unit,
  );
  return withFields(state, { units });
}

/** The first releases broke ties by the whole node list. */
function withTieBreakers(state: MachineState): MachineState {
  const { corosync } = state;
  if (!corosync || corosync.quorum.ends !== undefined) return state;

  const ends = nodeIdRange(corosync.settings.nodes.map(({ nodeId }) => nodeId));
  return { ...state, corosync: { ...corosync, quorum: { ...corosync.quorum, ends } } };
}

/** sbd had a watchdog event of its own. */
const withWatchdogEvents = (events: readonly PendingEvent[]) =>
  mapList(events, (event) => (event.type === 'sbd.expired' ? { ...event, type: 'watchdog.expired' } : event));

export function completeDaemons(world: World): World {
  const completed = mapStates(world, (state) =>
    withFields(withTieBreakers(withSshdSettings(state)), { frozen: state.frozen && withWatchdogEvents(state.frozen) }),
  );
  return withFields(completed, { queue: withWatchdogEvents(world.queue) });
}
