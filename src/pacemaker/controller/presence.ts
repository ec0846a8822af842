import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { hasController, isMember } from '../cib/node-state';
import type { NodeStateFacts } from '../cib/status';
import { releaseOf } from '../release/profile';
import { unixSeconds } from '../time';

/**
 * The `in_ccm` and `crmd` attributes that the controller writes for a cluster node. A value that `state` already has is kept
 * while it stays true, so that a time goes on saying since when.
 */
export function presenceFacts(
  world: World,
  state: Element | undefined,
  { member, controller }: { member?: boolean; controller?: boolean },
): NodeStateFacts {
  const { membership, controllerState } = releaseOf(world).daemons;
  const now = unixSeconds(world);
  const facts: Record<string, string> = {};
  if (member !== undefined)
    facts.in_ccm = (member && isMember(state) && state?.attributes.in_ccm) || membership(member, now);
  if (controller !== undefined)
    facts.crmd = (controller && hasController(state) && state?.attributes.crmd) || controllerState(controller, now);
  return facts;
}
