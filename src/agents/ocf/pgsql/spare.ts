import { entryOf } from '../../../kernel/records';
import type { World } from '../../../world/world';

/** Whether a machine's node, or another that it knows of, has a status. */
function hasStatus({ machines }: World, machine: string, status: string, node?: string): boolean {
  const { attributes = {}, nodeName = '' } = entryOf(machines, machine)?.pacemaker ?? {};
  return Object.values(entryOf(attributes, node ?? nodeName) ?? {}).some(({ value }) => value === status);
}

export const isStreaming = (world: World, machine: string): boolean =>
  hasStatus(world, machine, 'HS:sync') || hasStatus(world, machine, 'HS:async');

/** How many nodes have a status, as far as a machine knows. */
const countOf = (world: World, machine: string, status: string): number =>
  Object.keys(entryOf(world.machines, machine)?.pacemaker?.attributes ?? {}).filter((node) =>
    hasStatus(world, machine, status, node),
  ).length;

/** Whether a node streams beside the synchronous standby. By design it can't be promoted until it has taken that one's place. */
export const isSpareStandby = (world: World, machine: string): boolean =>
  hasStatus(world, machine, 'HS:async') && countOf(world, machine, 'HS:sync') > 0;

/** Whether a sound standby has no promotion score by design. Of several asynchronous ones, none has while the primary runs. */
export const isWaitingStandby = (world: World, machine: string): boolean =>
  isSpareStandby(world, machine) || (hasStatus(world, machine, 'HS:async') && countOf(world, machine, 'HS:async') > 1);
