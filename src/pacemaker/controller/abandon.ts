/** Ends the DC's wait for actions whose results can no longer arrive. */
import { plain } from '../../kernel/plain';
import type { ActiveAction, ActiveSynapse } from '../../world/pacemaker';
import type { PacemakerMachine } from '../peers';

/** Fails the pending actions that match, which aborts the transition. Returns whether there were any. */
export function failActions(dc: PacemakerMachine, matches: (action: ActiveAction) => boolean): boolean {
  const { transition } = dc.pacemaker.controller;
  if (!transition) return false;
  const isLost = (action: ActiveAction) => action.state === 'fired' && matches(action);
  const affected = plain(transition.synapses).flatMap(({ actions }, at) => (actions.some(isLost) ? at : []));
  for (const at of affected) {
    const synapse = transition.synapses[at] as ActiveSynapse;
    transition.aborted = true;
    for (const action of synapse.actions) if (isLost(action)) action.state = 'failed';
    if (synapse.actions.every(({ state }) => state === 'done' || state === 'failed')) {
      synapse.state = 'failed';
      transition.incomplete++;
    }
  }
  return affected.length > 0;
}

/** Fails the pending actions that these nodes were executing or routing to a remote node. Their fencing goes on. */
export function failActionsOn(dc: PacemakerMachine, names: readonly string[]): boolean {
  return failActions(
    dc,
    ({ operation, node, extra }) =>
      operation !== 'stonith' && names.some((name) => name === node || name === extra.router_node),
  );
}
