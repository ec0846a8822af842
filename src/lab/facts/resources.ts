import { primitivesOf } from '../../pacemaker/scheduler/model/resource';
import { Role } from '../../pacemaker/scheduler/model/role';
import type { Resource } from '../../pacemaker/scheduler/model/types';
import { unpack } from '../../pacemaker/scheduler/unpack';
import type { Element } from '../../world/xml';

/** One primitive according to the CIB. A clone's instances are merged under the primitive's id. */
export interface ResourceFacts {
  /** For example `ocf:heartbeat:IPaddr2`. */
  readonly agent: string;
  /** Names of the nodes where it is active, sorted. */
  readonly running: readonly string[];
  /** The nodes where it is promoted. */
  readonly promoted: readonly string[];
  readonly failed: boolean;
  readonly managed: boolean;
  /** Effective meta attributes, including cluster defaults: `meta['resource-stickiness']`. */
  readonly meta: Readonly<Record<string, string>>;
}

const cache = new WeakMap<Element, Readonly<Record<string, ResourceFacts>>>();

/** Every primitive by id, cached per CIB. `now` is in Unix milliseconds. */
export function resourceFacts(cib: Element, now: number): Readonly<Record<string, ResourceFacts>> {
  let facts = cache.get(cib);
  if (!facts) {
    const instances = new Map<string, Resource[]>();
    for (const resource of unpack(cib, now).resources)
      for (const primitive of primitivesOf(resource)) {
        const id = primitive.xml.attributes.id ?? primitive.id;
        instances.set(id, [...(instances.get(id) ?? []), primitive]);
      }
    facts = Object.fromEntries([...instances].map(([id, each]) => [id, factsOf(each)]));
    cache.set(cib, facts);
  }
  return facts;
}

function factsOf(instances: readonly Resource[]): ResourceFacts {
  const [first] = instances as [Resource, ...Resource[]];
  const nodesOf = (chosen: readonly Resource[]) =>
    [...new Set(chosen.flatMap((instance) => instance.running.map((node) => node.name)))].sort();
  return {
    agent: [first.class, first.provider, first.type].filter((part) => part !== null && part !== '').join(':'),
    running: nodesOf(instances),
    promoted: nodesOf(instances.filter((instance) => instance.role === Role.Promoted)),
    failed: instances.some((instance) => instance.failed),
    managed: instances.every((instance) => instance.managed),
    meta: Object.fromEntries([...first.meta].sort()),
  };
}
