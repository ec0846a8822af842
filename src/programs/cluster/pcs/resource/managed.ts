import { primitivesOf } from '../../../../pacemaker/scheduler/model/tree';
import { readStatus } from '../../../../pacemaker/scheduler/state';
import type { Element } from '../../../../world/xml';
import { copyElement } from '../../../../xml/walk';
import type { Pcs } from '../context';

/**
 * Picks the resources that the status shows as unmanaged, be it by configuration, maintenance or a blocking failure.
 * One such member or instance is enough.
 */
export function unmanagedAmong({ process: { world } }: Pcs, cib: Element, ids: readonly string[]): string[] {
  const cluster = readStatus(copyElement(cib), world.epoch + world.now);
  const found = new Set<string | undefined>();
  for (const primitive of cluster.resources.flatMap(primitivesOf)) {
    if (!primitive.unmanaged) continue;
    for (const each of [primitive, primitive.parent, primitive.top]) found.add(each?.xml.attributes.id);
  }
  return ids.filter((id) => found.has(id) || cluster.resource(id)?.unmanaged);
}
