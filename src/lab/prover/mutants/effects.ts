/** Compares the cluster of a mutant with that of the solution, without asking the lab. */

import { type Cluster, clustersOf } from '../../../analysis/facts/clusters';
import { isSame } from '../../../analysis/facts/meaning';
import { modelOf, writtenPrimitives } from '../../../analysis/facts/model';
import { companionsOf, predecessorsOf } from '../../../analysis/facts/relations';
import { resourceFacts } from '../../../analysis/facts/resources';
import { readFileIfThere } from '../../../machine/files';
import type { Cluster as Model } from '../../../pacemaker/scheduler/model/cluster';
import type { Primitive } from '../../../pacemaker/scheduler/model/resource';
import { Role } from '../../../pacemaker/scheduler/model/role';
import { INFINITY } from '../../../pacemaker/scheduler/model/score';
import type { Translated } from '../../../text/translated';
import type { World } from '../../../world/world';
import { descendant, walk } from '../../../xml/walk';
import { operationsIn } from '../../expressions/operations';
import { metaOf, optionOf, parameterOf } from '../../expressions/settings';

/** One thing that a configuration brings about. `fallback` gives its value in a world that doesn't set it. */
type Effect = readonly [name: string, value: string, fallback?: (world: World) => string];

function* resourceEffects(cluster: Model, primitive: Primitive): Generator<Effect> {
  const id = primitive.baseId;
  for (const [name, value] of cluster.parameters(primitive, null))
    yield [`${id} ${name}`, value, (world) => parameterOf(world, id, name)];
  for (const [name, value] of primitive.meta) yield [`${id} meta ${name}`, value, (world) => metaOf(world, id, name)];
  for (const operation of operationsIn(cluster, primitive))
    for (const [name, value] of Object.entries(operation))
      yield [`${id} op ${operation.name} ${operation.interval} ${name}`, value];
  yield [`${id} order`, [...predecessorsOf({ cluster }, primitive)].join(' ')];
  yield [`${id} colocation`, [...companionsOf({ cluster }, primitive)].join(' ')];
}

/** What a group can't say. The resource of a location is left out, since a group's may have passed to a member. */
function* constraintEffects({ constraints: { locations, colocations, orderings, tickets } }: Model): Generator<Effect> {
  const listed = (rows: readonly (readonly unknown[])[]) => rows.map((row) => row.join('/')).join(' ');
  yield [
    'location',
    listed(
      locations.flatMap(({ role, discovery, scores }) =>
        [...scores].map(([{ name }, score]) => [name, score, role, discovery]),
      ),
    ),
  ];
  for (const { source, score, dependentRole, primaryRole, nodeAttribute, influence } of colocations)
    if (
      score < INFINITY ||
      !influence ||
      nodeAttribute !== '#uname' ||
      [dependentRole, primaryRole].some((role) => role !== Role.Unknown)
    )
      yield [source, listed([[score, dependentRole, primaryRole, nodeAttribute, influence]])];
  for (const { source, kind, direction, form } of orderings)
    if (kind !== 'Mandatory' || direction === 'one-way' || form !== 'pair') yield [`${source} ${direction}`, kind];
  yield ['ticket', listed(tickets.map(({ ticket, role, lossPolicy }) => [ticket.id, role, lossPolicy]))];
}

function* clusterEffects(world: World, { cib, machine }: Cluster): Generator<Effect> {
  const model = modelOf(cib);
  for (const [name, value] of model.options.configured)
    if (name !== 'last-lrm-refresh') yield [name, value, (other) => optionOf(other, name)];
  for (const primitive of writtenPrimitives(model)) yield* resourceEffects(model, primitive);
  yield* constraintEffects(model);
  // Defaults also bind future resources, and rules may apply only later.
  for (const section of descendant(cib, 'configuration')?.children ?? [])
    for (const {
      name,
      attributes: { id, ...rest },
    } of walk(section))
      if (
        /^(rule|date_\w+|duration|expression)$/.test(name) ||
        (name === 'nvpair' && section.name.endsWith('_defaults'))
      )
        for (const [key, value] of Object.entries(rest)) yield [`${id} ${key}`, value];
  for (const [id, { agent, running, promoted, failed }] of Object.entries(resourceFacts(cib, world.epoch + world.now)))
    yield [
      `${id} status`,
      [agent.startsWith('stonith:') ? running.length : running.join('+'), promoted.join('+'), failed].join('|'),
    ];
  const corosync = readFileIfThere(machine, '/etc/corosync/corosync.conf') ?? '';
  for (const [, name, value = ''] of corosync.slice(corosync.indexOf('quorum {')).matchAll(/(\w+): *(.*)/g))
    yield [`corosync.conf ${name}`, value];
}

/** Two clusters may use the same ids, so each effect is keyed with its cluster's name. */
const effectsOf = (world: World) =>
  new Map(
    clustersOf(world).flatMap((cluster) => {
      const name = modelOf(cluster.cib).options.configured.get('cluster-name');
      return [...clusterEffects(world, cluster)].map((effect) => [`${name} ${effect[0]}`, effect] as const);
    }),
  );

/** The first setting, relation or placement in which the scheduler sees two worlds differ. `only` names one setting. */
export function changedEffect(solved: World, changed: World, only = ''): string | undefined {
  const [was, is] = [effectsOf(solved), effectsOf(changed)];
  for (const [key, [name, , fallback]] of [...was, ...is]) {
    const before = was.get(key)?.[1] ?? fallback?.(solved) ?? '';
    const after = is.get(key)?.[1] ?? fallback?.(changed) ?? '';
    if (name.endsWith(only) && !isSame(changed, before, after)) return name;
  }
  return undefined;
}

/** The first rule of the review or scenario of the stress test in which the changed cluster does worse. */
export async function newWeakness(solved: World, changed: World): Promise<Translated | undefined> {
  if (clustersOf(solved).length === 0) return undefined;
  const { regressions } = await import('../../../analysis/stress/compare');
  // This is asked of many mutants, so it saves the time of looking ahead after each fault.
  return (await regressions(solved, changed, { skipsLookAhead: true }).next()).value?.text;
}
