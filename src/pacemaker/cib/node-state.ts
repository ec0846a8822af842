/**
 * Whether a `node_state` records its node as a corosync member (`in_ccm`) and as having a controller (`crmd`). Pacemaker
 * 2.1.5 writes words there. Later releases write the Unix time since which it has been so, or 0.
 */

import type { Element } from '../../world/xml';
import { isTrue } from '../scheduler/values/interval';

const isTime = (text = '') => /^[1-9]\d*$/.test(text);

export function isMember(state: Element | undefined): boolean {
  const text = state?.attributes.in_ccm;
  return isTrue(text) || isTime(text);
}

export function hasController(state: Element | undefined): boolean {
  const text = state?.attributes.crmd;
  return text === 'online' || isTime(text);
}

/** Whether the node's controller runs and has been admitted by the DC. */
export const hasJoined = (state: Element | undefined): boolean =>
  hasController(state) && state?.attributes.join === 'member';
