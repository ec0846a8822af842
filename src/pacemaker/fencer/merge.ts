import { plain } from '../../kernel/plain';
import type { FencingRecord } from '../../world/fencing';
import type { World } from '../../world/world';
import { logMessage } from '../journal';
import { type PacemakerMachine, partition } from '../peers';
import { storeRecord } from './history';

/**
 * Lets a request share the result of an identical one that another client has pending anywhere in the partition, so
 * that the target is fenced once. Returns whether there was one.
 */
export function mergeWithPending(world: World, machine: PacemakerMachine, record: FencingRecord): boolean {
  const { action, client, target } = record;
  const alike = plain(machine.pacemaker.fencing).filter(
    (each) => each.target === target && each.action === action && each.client !== client,
  );
  for (const leader of partition(world, machine.name))
    for (const request of leader.pacemaker.fencer?.requests ?? []) {
      const first = alike.find(({ id }) => id === request.id);
      if (!first || request.state.kind === 'ended') continue;
      request.followers.push(record.id);
      storeRecord(leader, record);
      const what = `fencing action '${action}' targeting ${target} originating from client ${client}`;
      const text = `Merging ${what} with identical request from ${first.client}@${first.origin}`;
      logMessage(world, machine, 'fenced', 'notice', text);
      return true;
    }
  return false;
}
