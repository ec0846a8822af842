/** The DC's requests to the fencer for the fencing actions of a transition. */

import { plain } from '../../kernel/plain';
import type { FencingAction } from '../../world/fencing';
import type { ActiveAction } from '../../world/pacemaker';
import type { World } from '../../world/world';
import { isCoordinated } from '../fencer/history';
import { requestFencing } from '../fencer/request';
import { logMessage } from '../journal';
import type { PacemakerMachine } from '../peers';
import { failActions } from './abandon';
import { requestDecision } from './decide';
import { timeOption } from './options';

const STONITH_TIMEOUT = 60_000;
/** The delay in ms before the scheduler runs after a fencer was lost, which lets a new one start. */
const RETRY_DECISION = 1000;

/** Starts a transition's fencing action, which stays pending until the fencer reports its result. */
export function fence(world: World, dc: PacemakerMachine, action: ActiveAction): void {
  const target = action.node ?? '';
  const operation = (action.attributes.CRM_meta_stonith_action ?? 'reboot') as FencingAction;
  const delay = Number.parseInt(action.attributes.CRM_meta_priority_fencing_delay ?? '0', 10) || 0;
  logMessage(world, dc, 'controld', 'notice', `Requesting fencing (${operation}) of node ${target}`);
  action.extra.fencing = requestFencing(world, dc, {
    target,
    action: operation,
    client: `pacemaker-controld.${dc.pacemaker.daemons.controld}`,
    timeoutMs: timeOption(dc, 'stonith-timeout', STONITH_TIMEOUT),
    delayMs: delay * 1000,
  });
}

/** Whether the running transition is fencing this node, in which case its loss is expected. */
export function isBeingFenced(dc: PacemakerMachine, node: string): boolean {
  return fencingsOf(dc).some((action) => action.node === node);
}

/** The pending fencing actions of the running transition. */
export function fencingsOf({ pacemaker }: PacemakerMachine): ActiveAction[] {
  const fired = plain(pacemaker.controller.transition)?.synapses.filter((synapse) => synapse.state === 'fired') ?? [];
  const actions = fired.flatMap((synapse) => synapse.actions);
  return actions.filter((action) => action.operation === 'stonith' && action.state === 'fired');
}

/** Fails the DC's fencing actions that no fencer coordinates any more, so that they are requested again. */
export function failOrphanedFencing(world: World, dc: PacemakerMachine): void {
  const isOrphaned = ({ extra }: ActiveAction) =>
    extra.fencing !== undefined && !isCoordinated(world, dc, extra.fencing);
  if (failActions(dc, isOrphaned)) requestDecision(world, dc, RETRY_DECISION, 'Stonith failure');
}
