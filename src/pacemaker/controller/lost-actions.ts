/** `cluster-delay`: how much longer than an action's timeout the designated controller waits for its result. */

import { schedule } from '../../kernel/events';
import { plain } from '../../kernel/plain';
import type { ActiveAction, ActiveTransition } from '../../world/pacemaker';
import type { World } from '../../world/world';
import type { Agents } from '../executor/agent';
import { reportLost } from '../executor/failure';
import { startDelayOf } from '../executor/start-delay';
import { logMessage } from '../journal';
import { executorNamed, hasPacemaker, type PacemakerMachine } from '../peers';
import { orderOf } from './action';
import { failOrphanedFencing } from './fencing-request';
import { timeOption } from './options';
import { eventOf } from './startup';

declare module '../../kernel/events' {
  interface EventMap {
    /** The designated controller looks for actions whose results are overdue. */
    'pacemaker.action-timer': { machine: string };
  }
}

const CLUSTER_DELAY = 60_000;
const SHORTEST_WAIT = 1000;

const clusterDelayOf = (dc: PacemakerMachine) => timeOption(dc, 'cluster-delay', CLUSTER_DELAY);

const timeOf = ({ attributes }: ActiveAction) => (Number(attributes.CRM_meta_timeout) || 0) + startDelayOf(attributes);

/** The actions whose results are outstanding, each with its remaining time. */
function pendingActions(world: World, dc: PacemakerMachine, transition: ActiveTransition) {
  const actions = plain(transition.synapses).flatMap((synapse) => (synapse.state === 'fired' ? synapse.actions : []));
  return actions.flatMap((action) =>
    action.state === 'fired' && action.firedAt !== undefined
      ? [{ action, left: action.firedAt + timeOf(action) + clusterDelayOf(dc) - world.now }]
      : [],
  );
}

/**
 * Sets one timer for all outstanding actions. That suffices because an action fired later cannot be overdue before
 * cluster-delay has passed.
 */
export function startActionTimer(world: World, dc: PacemakerMachine): void {
  const { transition } = dc.pacemaker.controller;
  if (!transition) return;
  const wait = pendingActions(world, dc, transition).reduce(
    (least, { left }) => Math.min(least, left),
    clusterDelayOf(dc),
  );
  const event = eventOf(dc, 'action-timer');
  schedule(world, Math.max(SHORTEST_WAIT, wait), 'pacemaker.action-timer', { machine: dc.name }, event);
}

export function failOverdueActions(world: World, payload: { machine: string }, agents: Agents): void {
  const dc = world.machines[payload.machine];
  if (!hasPacemaker(dc)) return;
  const { transition } = dc.pacemaker.controller;
  if (!transition) return;
  for (const { action, left } of pendingActions(world, dc, transition)) {
    const target = executorNamed(world, dc.name, action.node ?? '');
    if (left > 0 || !target || !action.primitive) continue;
    const within = `${timeOf(action) + clusterDelayOf(dc)}ms (action timeout plus cluster-delay)`;
    const text = `Node ${action.node} did not send ${action.operation} result (via controller) within ${within}`;
    logMessage(world, dc, 'controld', 'error', text);
    reportLost(world, target, orderOf(dc, transition, action, action.primitive, agents));
  }
  failOrphanedFencing(world, dc);
  startActionTimer(world, dc);
}
