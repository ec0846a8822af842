import type { Machine } from '../../world/machine';
import type { Element } from '../../world/xml';
import { descendant } from '../../xml/walk';
import { liveCib } from './live';

/** The attributes of each ticket state in the machine's CIB. */
export function ticketStates(machine: Machine): Element['attributes'][] {
  const cib = liveCib(machine);
  return ((cib && descendant(cib, 'status', 'tickets'))?.children ?? []).map(({ attributes }) => attributes);
}

export const grantedTickets = (machine: Machine): string[] =>
  ticketStates(machine).flatMap(({ id, granted }) => (id !== undefined && granted === 'true' ? [id] : []));
