import type { NodeRole } from './text-notation';

/** What a node is doing at some moment. */
export interface NodeDuty {
  readonly name: string;
  /** It is online, and not in standby. */
  readonly isInService: boolean;
  readonly isPromoted: boolean;
  /** It runs a resource that is neither a clone nor a fence device. */
  readonly isServing: boolean;
}

/** The nodes that "the active node" or "the standby node" may mean. */
export function nodesInRole(role: NodeRole, nodes: readonly NodeDuty[]): string[] {
  const inService = nodes.filter(({ isInService }) => isInService);
  const promoted = inService.filter(({ isPromoted }) => isPromoted);
  const active = promoted.length > 0 ? promoted : inService.filter(({ isServing }) => isServing);
  const besides = (some: readonly NodeDuty[]) => nodes.filter((node) => !some.includes(node));

  const readings = role === 'active' ? [active, inService] : [besides(inService), besides(active)];
  return readings.find(({ length }) => length > 0)?.map(({ name }) => name) ?? [];
}
