import type { Element } from '../../../src/world/xml';
import type { Dice } from './dice';
import { tag } from './markup';
import type { Service } from './resources';

const LOCATION_SCORES = ['INFINITY', '-INFINITY', '-INFINITY', 0, 50, 100, 200, 5000, -50];
const COLOCATION_SCORES = ['INFINITY', 'INFINITY', 'INFINITY', '-INFINITY', 100, 5000, 500000, -100];

/** The service, or now and then a member if it is a group. */
const target = (dice: Dice, service: Service): string | undefined =>
  service.kind === 'group' && dice.chance(20) ? dice.pick(service.primitives).attributes.id : service.id;

const ifPromotable = (dice: Dice, service: Service, percent: number, ...values: string[]): string | undefined =>
  service.kind === 'promotable' ? dice.maybe(percent, ...values) : undefined;

function location(dice: Dice, id: string, service: Service, nodes: readonly string[]): Element {
  const common = { id, rsc: target(dice, service) };
  const role = ifPromotable(dice, service, 40, 'Promoted');
  const [node, score] = [dice.pick(nodes), dice.pick(LOCATION_SCORES)];
  if (dice.chance(80)) return tag('rsc_location', { ...common, node, score, role });
  const test = tag('expression', {
    id: `${id}-test`,
    attribute: '#uname',
    operation: dice.pick(['eq', 'ne']),
    value: node,
  });
  return tag('rsc_location', common, [tag('rule', { id: `${id}-rule`, score, role }, [test])]);
}

function colocation(dice: Dice, id: string, primary: Service, dependent: Service): Element {
  return tag('rsc_colocation', {
    id,
    rsc: target(dice, dependent),
    'with-rsc': target(dice, primary),
    score: dice.pick(COLOCATION_SCORES),
    'rsc-role': ifPromotable(dice, dependent, 50, 'Promoted'),
    'with-rsc-role': ifPromotable(dice, primary, 75, 'Promoted', 'Promoted', 'Promoted', 'Unpromoted'),
    influence: dice.maybe(5, false),
  });
}

function order(dice: Dice, id: string, first: Service, then: Service): Element {
  return tag('rsc_order', {
    id,
    first: target(dice, first),
    // biome-ignore lint/suspicious/noThenProperty: the attribute's name
    then: target(dice, then),
    'first-action': ifPromotable(dice, first, 70, 'promote'),
    'then-action': ifPromotable(dice, then, 30, 'promote') ?? 'start',
    kind: dice.maybe(30, 'Optional', 'Optional', 'Mandatory', 'Serialize'),
    symmetrical: dice.maybe(10, false),
  });
}

/** A colocation or an ordering of one or two sets. */
function setConstraint(dice: Dice, id: string, services: readonly Service[]): Element {
  const isOrder = dice.chance(55);
  const cut = dice.between(1, services.length);
  const parts = [services.slice(0, cut), services.slice(cut)].filter((part) => part.length > 0);
  // Each set of a colocation depends on the next one, whereas each member depends on the one before it.
  const sets = (isOrder ? parts : parts.reverse()).map((members, index) => {
    const sequential = dice.maybe(55, false, false, true);
    const requireAll = isOrder && sequential === false ? dice.maybe(30, false) : undefined;
    const references = members.map((member) => tag('resource_ref', { id: member.id }));
    return tag('resource_set', { id: `${id}-${index}`, sequential, 'require-all': requireAll }, references);
  });
  return isOrder
    ? tag('rsc_order', { id, kind: dice.maybe(20, 'Optional') }, sets)
    : tag('rsc_colocation', { id, score: dice.pick(COLOCATION_SCORES) }, sets);
}

/** Colocations and orderings all point the same way along a random sequence of the services, so that they form no loop. */
export function randomConstraints(dice: Dice, services: readonly Service[], nodes: readonly string[]): Element[] {
  const sequence = dice.shuffled(services.filter(({ kind }) => !['fence', 'remote', 'guest'].includes(kind)));
  const inSequence = (count: number): Service[] => {
    const chosen = dice.shuffled(sequence).slice(0, count);
    return sequence.filter((service) => chosen.includes(service));
  };
  const locations = dice.some(0, 5, (index) => location(dice, `location${index}`, dice.pick(services), nodes));
  if (sequence.length < 2) return locations;
  const relations = dice.some(0, 4, (index) => {
    if (dice.chance(15)) return [setConstraint(dice, `set${index}`, inSequence(dice.between(2, 4)))];
    const [earlier, later] = inSequence(2) as [Service, Service];
    return [
      ...(dice.chance(65) ? [colocation(dice, `colocation${index}`, earlier, later)] : []),
      ...(dice.chance(60) ? [order(dice, `order${index}`, earlier, later)] : []),
    ];
  });
  return [...locations, ...relations.flat()];
}
