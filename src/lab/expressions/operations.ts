import { modelOf, writtenPrimitives } from '../../analysis/facts/model';
import { findResources } from '../../analysis/facts/primitives';
import type { Cluster } from '../../pacemaker/scheduler/model/cluster';
import type { Primitive } from '../../pacemaker/scheduler/model/resource';
import type { World } from '../../world/world';

type Operation = Readonly<Record<string, string>>;

/** A primitive's enabled operations, with the values that are in effect, also through `op_defaults`. */
export function operationsIn(cluster: Cluster, primitive: Primitive): Operation[] {
  return primitive.operations
    .filter(({ enabled }) => enabled)
    .map(({ xml, task, intervalMs }) => {
      const { meta, parameters, timeoutMs } = cluster.operation(primitive, task, intervalMs, null);
      const { id: _id, role = 'Started', ...written } = xml.attributes;
      return {
        'on-fail': task !== 'stop' ? 'restart' : cluster.options.stonithEnabled ? 'fence' : 'block',
        ...Object.fromEntries([...parameters, ...meta].filter(([name]) => name !== 'id')),
        ...written,
        role: role.replace('Master', 'Promoted').replace('Slave', 'Unpromoted'),
        interval: `${intervalMs}ms`,
        timeout: `${timeoutMs}ms`,
      };
    });
}

/** The operations of the first primitive that a selector names. */
export function operationsOf(world: World, selector: string): Operation[] {
  const found = findResources(world, selector);
  if (!found) return [];
  const model = modelOf(found.cluster.cib);
  const primitive = writtenPrimitives(model).find(({ baseId }) => baseId === found.primitives[0]?.id);
  return primitive ? operationsIn(model, primitive) : [];
}
