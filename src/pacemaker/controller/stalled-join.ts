/** A DC that waits for actions is slow to finish a join, and shows the joining nodes as `pending` meanwhile. */
import { cancelEvent, isPending, schedule } from '../../kernel/events';
import type { World } from '../../world/world';
import { nodeStateOf, withNodeState } from '../cib/status';
import { editLiveCib } from '../cib/write';
import { controllers, hasPacemaker, isDc, type PacemakerMachine } from '../peers';
import { eventOf } from './startup';
import { setState } from './state';

declare module '../../kernel/events' {
  interface EventMap {
    /** A DC that still waits for actions records the pending nodes as members. */
    'pacemaker.stalled-join': { machine: string };
  }
}

/** The time in ms that such a join takes. The two that were recorded took about 10 and 15 seconds. */
const STALLED_JOIN = 14_000;

export function stallJoin(world: World, dc: PacemakerMachine, joining: readonly PacemakerMachine[]): void {
  setState(world, dc, 'S_TRANSITION_ENGINE');
  changeJoinState(world, dc, joining, 'member', 'pending');
  schedule(world, STALLED_JOIN, 'pacemaker.stalled-join', { machine: dc.name }, eventOf(dc, 'stalled-join'));
}

export function finishStalledJoin(world: World, payload: { machine: string }): void {
  const dc = world.machines[payload.machine];
  if (hasPacemaker(dc) && isDc(dc)) changeJoinState(world, dc, controllers(world, dc.name), 'pending', 'member');
}

/** Finishes a stalled join early, once the DC has no more actions to wait for. */
export function resumeJoin(world: World, dc: PacemakerMachine): void {
  const { key } = eventOf(dc, 'stalled-join');
  if (!isPending(world, key)) return;
  cancelEvent(world, key);
  finishStalledJoin(world, { machine: dc.name });
}

function changeJoinState(
  world: World,
  dc: PacemakerMachine,
  nodes: readonly PacemakerMachine[],
  from: string,
  join: string,
): void {
  for (const {
    pacemaker: { nodeId, nodeName },
  } of nodes)
    editLiveCib(world, dc.name, (cib) =>
      nodeStateOf(cib, nodeName)?.attributes.join === from
        ? withNodeState(cib, String(nodeId), nodeName, { join })
        : cib,
    );
}
