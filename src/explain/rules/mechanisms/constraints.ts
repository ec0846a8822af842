/** A constraint or a group says something other than what was meant. */
import { factOf, factsOf } from '../../../lab/effects';
import type { World } from '../../../world/world';
import { childNamed, descendant, walk } from '../../../xml/walk';
import { cibsOf, placedBy, resourcesOf } from '../difference';
import type { Mechanism, Mechanisms } from './mechanism';

/** A resource's location constraints, each as its key and options. */
const locationsOf = (world: World, resource: string): string[] =>
  factsOf(world, 'cluster', 'constraint').flatMap(({ key, now }) =>
    placedBy(key) === resource ? `${key} ${now}` : [],
  );

const isRule = (location: string) => location.startsWith('constraint other ');
const isBan = (location: string) => location.includes('score=-INFINITY');
const isDislike = (location: string) => /score=-\d/.test(location);
const isPreference = (location: string) => /score=\+?[1-9I]/.test(location);

/** The attributes of the elements in location constraints: those of one resource, if it is given. */
const locationParts = (world: World, resource = '') =>
  cibsOf(world)
    .flatMap((cib) => descendant(cib, 'configuration', 'constraints')?.children ?? [])
    .filter(({ name, attributes }) => name === 'rsc_location' && (resource === '' || attributes.rsc === resource))
    .flatMap((location) => [...walk(location)].map(({ attributes }) => attributes));

/** Names that begin with `#` are built in. */
const attributesRead = (world: World, resource = '') =>
  locationParts(world, resource)
    .flatMap((part) => part.attribute ?? part['score-attribute'] ?? [])
    .filter((name) => !name.startsWith('#'));

const valuesOf = (world: World, attribute: string) =>
  cibsOf(world)
    .flatMap((cib) => [descendant(cib, 'configuration', 'nodes'), childNamed(cib, 'status')])
    .flatMap((section) => (section ? [...walk(section)] : []))
    .flatMap(({ attributes: { name, value = '' } }) => (name === attribute ? value.toLowerCase() : []));

const pingAttributes = (world: World) =>
  resourcesOf(world).flatMap(({ type, parameters }) => (type === 'ping' ? (parameters.name ?? 'pingd') : []));

const unknownAttribute = (world: World, resource = '') =>
  attributesRead(world, resource).find(
    (name) => valuesOf(world, name).length === 0 && !pingAttributes(world).includes(name),
  );

const unreadPingAttribute = (world: World) =>
  pingAttributes(world).find((name) => !attributesRead(world).includes(name));

const reordered: Mechanism = ({ has, wants }) => {
  const own = has.split(' ');
  const right = wants.split(' ').filter((id) => own.includes(id));
  const wrong = own.filter((id) => right.includes(id));

  const at = right.findIndex((id, index) => id !== wrong[index]);
  return at >= 0 && { first: right[at] as string, next: wrong[at] as string };
};

const reversed: Mechanism = ({ key, has, wants }, { world, cured }) => {
  const opposite = key.replace(/(\S+) (\S+)$/, '$2 $1');
  return !(has && wants) && factOf(wants ? world : cured, 'cluster', opposite).now !== false;
};

/** The student has the wanted colocation with a finite score, but names a group where the cure names its member, or the reverse. */
const finiteForGroup: Mechanism = ({ key, has, wants }, { world }) => {
  const groupOf = (word: string) => resourcesOf(world).find(({ id }) => id === word)?.parents[0] ?? word;
  const byGroups = (constraint: string) => constraint.split(' ').map(groupOf).join(' ');
  const finite = wants.includes('-INFINITY') ? /^score=-\d+$/ : /^score=\d+$/;

  return (
    !has &&
    factsOf(world, 'cluster', 'constraint').some(
      (own) => finite.test(String(own.now)) && byGroups(own.key) === byGroups(key),
    )
  );
};

const unknownNode: Mechanism = ({ resource }, { world }) => {
  const names = cibsOf(world)
    .flatMap((cib) => descendant(cib, 'configuration', 'nodes')?.children ?? [])
    .map(({ attributes }) => attributes.uname);

  const wrong = locationParts(world, resource).find(({ node }) => node && !names.includes(node))?.node;
  return wrong !== undefined && { wrong };
};

const unknownValue: Mechanism = ({ resource }, { world, cured }) => {
  const kept = locationParts(cured, resource).map(({ value }) => value);
  const part = locationParts(world, resource).find(
    ({ attribute = '', operation = '', value = '' }) =>
      /^(eq|ne)$/.test(operation) &&
      !attribute.startsWith('#') &&
      !pingAttributes(world).includes(attribute) &&
      !kept.includes(value) &&
      !valuesOf(world, attribute).includes(value.toLowerCase()),
  );
  return part !== undefined && { wrong: `${part.attribute}=${part.value}` };
};

const comparing =
  (holds: (own: string[], right: string[]) => boolean): Mechanism =>
  ({ resource }, { world, cured }) =>
    holds(locationsOf(world, resource), locationsOf(cured, resource));

const andForOr: Mechanism = ({ resource }, { world, cured }) => {
  const hasOr = (each: World) => locationParts(each, resource).some((part) => part['boolean-op'] === 'or');
  const conditions = locationParts(world, resource).filter(({ operation }) => operation);

  return locationsOf(world, resource).length === 1 && conditions.length > 1 && !hasOr(world) && hasOr(cured);
};

/** The cure takes the resource's highest score to the other side of its stickiness. */
const againstStickiness: Mechanism = ({ resource }, { world, cured }) => {
  const stickiness = Number(factOf(world, `resource ${resource}`, 'meta resource-stickiness').now);
  const scoresIn = (each: World) =>
    locationParts(each, resource).map(({ score = '0' }) => Number(score.replace('INFINITY', 'Infinity')));
  const own = Math.max(...scoresIn(world));
  const movesWhenCured = scoresIn(cured).some((score) => score > stickiness);
  if (!(stickiness > 0 && own > 0 && Number.isFinite(own))) return false;

  return (own > stickiness ? !movesWhenCured : movesWhenCured) && { stickiness: String(stickiness) };
};

export const CONSTRAINT_MECHANISMS: Mechanisms = {
  reordered,
  reversed,
  'finite-for-group': finiteForGroup,
  'unknown-node': unknownNode,
  'other-ping-attribute': (_, { world }) => {
    const wrong = unknownAttribute(world);
    const right = unreadPingAttribute(world);
    return wrong !== undefined && right !== undefined && { wrong, right };
  },
  'unknown-attribute': ({ resource }, { world }) => {
    const wrong = unknownAttribute(world, resource);
    return wrong !== undefined && { wrong };
  },
  'unknown-value': unknownValue,
  'ping-unused': (_, { world, cured }) => !!unreadPingAttribute(world) && !unreadPingAttribute(cured),
  'negative-score': comparing((own, right) => own.some(isDislike) && !right.some(isDislike) && !right.some(isBan)),
  'fixed-nodes': comparing((own, right) => own.length > 0 && !own.some(isRule) && right.some(isRule)),
  'only-preferred': comparing((own, right) => own.some(isPreference) && !own.some(isBan) && right.some(isBan)),
  'banned-by-rule': comparing((own, right) => own.filter(isRule).some(isBan) && !right.some(isBan)),
  'and-for-or': andForOr,
  'against-stickiness': againstStickiness,
};
