/** What the scheduler knows of a primitive, whether its own definition, its group, a default or a constraint says so. */
import { type Cluster, shortName } from '../../../analysis/facts/clusters';
import { lineage, modelOf, writtenPrimitives } from '../../../analysis/facts/model';
import { companionsOf, predecessorsOf } from '../../../analysis/facts/relations';
import type { Cluster as Model } from '../../../pacemaker/scheduler/model/cluster';
import type { Primitive, Resource } from '../../../pacemaker/scheduler/model/resource';
import { Role, roleName } from '../../../pacemaker/scheduler/model/role';
import { addScores, INFINITY } from '../../../pacemaker/scheduler/model/score';
import { primitivesOf } from '../../../pacemaker/scheduler/model/tree';
import { readStatus } from '../../../pacemaker/scheduler/state';
import type { World } from '../../../world/world';
import type { Element } from '../../../world/xml';
import { descendant, walk } from '../../../xml/walk';
import { areApart } from '../../expressions/constraints';
import { operationsIn } from '../../expressions/operations';
import { type Entries, prefixed } from './entries';

/** A key that ends in another resource. */
export const RELATION = /^(after|order after|with|follows|apart from|colocation with) (.+)$/;

/** The scheduler counts an element's attributes among its meta attributes. */
const NO_META = /^(id|class|provider|type|description|template|clone)$/;

const idsOf = (resource: Resource) => primitivesOf(resource).map(({ baseId }) => baseId);
const scoreText = (score: number) => String(score).replace(String(INFINITY), 'INFINITY');
const hasRole = (role: Role) => role > Role.Started;

function* operations(model: Model, primitive: Primitive): Entries {
  const values = operationsIn(model, primitive).flatMap(({ name, role, ...options }) =>
    Object.entries(options).map(([option, value]) => ({
      key: `op ${name} ${role === 'Started' ? '' : `${role} `}${option}`,
      value: value.replace(/000ms$/, 's'),
    })),
  );
  for (const [key, alike] of Map.groupBy(values, (each) => each.key))
    yield [key, alike.map(({ value }) => value).join(' ')];
}

function* settings(model: Model, primitive: Primitive): Entries {
  const meta = [...primitive.meta].filter(([name]) => !NO_META.test(name));
  yield ['agent', primitive.agent.type];
  yield ['cloned', lineage(primitive).some(({ kind }) => kind === 'clone')];
  yield* prefixed('parameter', model.parameters(primitive, null));
  yield* prefixed('meta', meta);
  for (const [name, amount] of primitive.utilization) yield [`utilization ${name}`, String(amount)];
  yield* operations(model, primitive);
  for (const { resource, ticket, lossPolicy } of model.constraints.tickets)
    if (idsOf(resource).includes(primitive.baseId)) yield [`ticket ${ticket.id}`, lossPolicy];
}

/** What a group could say as well is a plain flag. Any other constraint is spelt out, on the members that it binds. */
function* relations(world: World, cluster: Model, primitive: Primitive): Entries {
  const { baseId: id } = primitive;
  for (const other of predecessorsOf({ cluster }, primitive)) yield [`after ${other}`, true];
  for (const other of companionsOf({ cluster }, primitive)) yield [`follows ${other}`, true];
  for (const other of companionsOf({ cluster }, primitive, true)) yield [`with ${other}`, true];
  for (const { baseId: other } of writtenPrimitives(cluster))
    if (other !== id && areApart(world, id, other)) yield [`apart from ${other}`, true];

  for (const order of cluster.constraints.orderings) {
    const { kind, direction, form } = order;
    const next = [order.next].flat().find(({ resource }) => idsOf(resource)[0] === id);
    if (!next || direction === 'reverse') continue;
    for (const first of [order.first].flat()) {
      const options = [kind, direction, form].filter((word) => !/^(Mandatory|forward|pair)$/.test(word));
      const text = [`${first.task}-${next.task}`, ...options].join(' ');
      if (text !== 'start-start') yield [`order after ${idsOf(first.resource).at(-1)}`, text];
    }
  }
  for (const { dependent, primary, score, dependentRole, primaryRole, nodeAttribute } of cluster.constraints
    .colocations) {
    const options = [
      ...(hasRole(dependentRole) ? [`rsc-role=${roleName(dependentRole)}`] : []),
      ...(hasRole(primaryRole) ? [`with-rsc-role=${roleName(primaryRole)}`] : []),
      ...(nodeAttribute === '#uname' ? [] : [`node-attribute=${nodeAttribute}`]),
    ];
    if (idsOf(dependent)[0] === id && (options.length > 0 || Math.abs(score) < INFINITY))
      yield [`colocation with ${idsOf(primary)[0]}`, [scoreText(score), ...options].join(' ')];
  }
}

/** An element of a rule without its ids, and with its parts in alphabetical order. */
function ruleText({ attributes: { id: _id, ...attributes }, children }: Element): string {
  const own = Object.entries(attributes).map(([name, value]) => `${name}=${value}`);
  return [...own.sort(), ...children.map((child) => `(${ruleText(child)})`).sort()].join(' ');
}

/** A location binds all resources that share a node, whichever of them it names. */
function* placement(world: World, cib: Element, primitive: Primitive): Entries {
  const ids = [primitive.baseId, ...companionsOf({ cluster: modelOf(cib) }, primitive, true)];
  const locations = readStatus(cib, world.epoch + world.now).constraints.locations.filter(({ resource }) =>
    idsOf(resource).some((id) => ids.includes(id)),
  );
  const scores = locations.flatMap(({ role, scores: ofNodes }) =>
    [...ofNodes].map(([{ name }, score]) => ({
      place: `${hasRole(role) ? `${roleName(role)} on ` : ''}${shortName(name)}`,
      score,
    })),
  );
  for (const [place, alike] of Map.groupBy(scores, (each) => each.place)) {
    const sum = alike.reduce((total, { score }) => addScores(total, score), 0);
    if (sum !== 0) yield [`${sum > 0 ? 'prefers' : sum > -INFINITY ? 'avoids' : 'banned from'} ${place}`, true];
    if (sum !== 0 && Math.abs(sum) < INFINITY) yield [`score ${place}`, String(sum)];
  }
  const rules = (descendant(cib, 'configuration', 'constraints')?.children ?? []).flatMap(({ attributes, children }) =>
    locations.some(({ source }) => source === attributes.id) ? children.filter(({ name }) => name === 'rule') : [],
  );
  if (rules.length > 0) yield ['rule text', rules.map(ruleText).sort().join('; ')];
  for (const { name, attributes } of rules.flatMap((rule) => [...walk(rule)]))
    if (name.endsWith('expression') && attributes.attribute !== '#uname')
      yield [`rule reads ${attributes.attribute ?? 'date'}`, true];
}

export function* resourceEntries(world: World, { cib }: Cluster, id: string): Entries {
  const model = modelOf(cib);
  const primitive = writtenPrimitives(model).find(({ baseId }) => baseId === id);
  if (!primitive) return;
  yield* settings(model, primitive);
  yield* relations(world, model, primitive);
  yield* placement(world, cib, primitive);
}
