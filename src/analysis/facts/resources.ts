import { weakMemoizeBy } from '../../kernel/memoize';
import { agentName } from '../../pacemaker/display/agent-name';
import type { Primitive } from '../../pacemaker/scheduler/model/resource';
import { Role } from '../../pacemaker/scheduler/model/role';
import { primitivesOf } from '../../pacemaker/scheduler/model/tree';
import { readStatus } from '../../pacemaker/scheduler/state';
import type { Element } from '../../world/xml';

/** One primitive according to the CIB. A clone's instances are merged under the primitive's id. */
export interface ResourceFacts {
  /** For example `ocf:heartbeat:IPaddr2`. */
  readonly agent: string;
  /** Names of the nodes where the CIB has it active, sorted. That includes a start under way. */
  readonly running: readonly string[];
  /** The nodes where it is promoted. */
  readonly promoted: readonly string[];
  readonly failed: boolean;
  readonly managed: boolean;
  /** Effective meta attributes, including cluster defaults: `meta['resource-stickiness']`. */
  readonly meta: Readonly<Record<string, string>>;
}

/** Every primitive by id, cached per CIB. `now` is in Unix milliseconds. */
export const resourceFacts = weakMemoizeBy(read, (_now) => '');

function read(cib: Element, now: number): Readonly<Record<string, ResourceFacts>> {
  const instances = Map.groupBy(readStatus(cib, now).resources.flatMap(primitivesOf), ({ baseId }) => baseId);
  return Object.fromEntries([...instances].map(([id, each]) => [id, factsOf(each)]));
}

function factsOf(instances: readonly Primitive[]): ResourceFacts {
  const [first] = instances as [Primitive, ...Primitive[]];
  const nodesOf = (chosen: readonly Primitive[]) =>
    [...new Set(chosen.flatMap((instance) => instance.status.activeOn.map((node) => node.name)))].sort();
  return {
    agent: agentName(first.agent),
    running: nodesOf(instances),
    promoted: nodesOf(instances.filter((instance) => instance.status.role === Role.Promoted)),
    failed: instances.some((instance) => instance.status.failed),
    managed: instances.every((instance) => !instance.unmanaged),
    meta: Object.fromEntries([...first.meta].sort()),
  };
}
