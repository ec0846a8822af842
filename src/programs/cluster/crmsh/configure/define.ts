/** Adds objects to the configuration, and gives existing ones a new definition. */

import type { Element } from '../../../../world/xml';
import { COMMENT } from '../../../../xml/parse';
import { byId, walk } from '../../../../xml/walk';
import { defaultSetId } from '../language/attributes';
import { MEMBER, membersOf } from '../language/resources';
import type { Statement } from '../language/statements';
import { metadataOf } from './checks/agents';
import type { Configuration } from './configuration';
import { assignIds, inheritIds, isValidId } from './ids';
import {
  type CibObject,
  ensureSection,
  idOf,
  isContainer,
  isResource,
  labelOf,
  pairNamed,
  pairsOf,
  replaceChild,
} from './objects';
import { oldFormProblem } from './old-forms';
import { passConstraints } from './references';
import { isExpressible, xmlLine } from './text';

export const hasValidId = (statement: Statement): boolean =>
  statement.kind.name === 'node' || isValidId(idOf(statement));

/** A reference to a resource stands for that resource's set of the same kind. */
async function resolveReferences({ session, cib }: Configuration, object: Element): Promise<void> {
  for (const { name, attributes } of walk(object)) {
    const reference = attributes['id-ref'];
    if (reference === undefined) continue;

    const target = byId(object, reference) ?? byId(cib, reference);
    const [set, ...others] = target?.children.filter((child) => child.name === name && target.name !== name) ?? [];
    if (!target) await session.error(`Reference not found: ${reference}`);
    if (others.length > 0) await session.warning(`${reference} contains more than one ${name}, using first`);
    if (!set) continue;

    set.attributes.id ??= `${reference}-${name}`;
    attributes['id-ref'] = set.attributes.id;
  }
}

/** The resources that a statement names as members. Undefined if one is in another group or clone. */
async function findMembers(
  configuration: Configuration,
  statement: Statement,
  earlier?: Element,
): Promise<CibObject[] | undefined> {
  const { session } = configuration;
  const members: CibObject[] = [];

  for (const id of membersOf(statement.element)) {
    const member = configuration.find(id);
    if (!member || !isResource(member.element) || (earlier && [...walk(member.element)].includes(earlier))) {
      await session.error(`${idOf(statement)} refers to missing object ${id}`);
      continue;
    }

    const holder = configuration.objects.find(({ element }) => element === member.parent);
    if (holder && holder.element !== earlier) {
      await session.error(
        `Cannot create ${labelOf(statement)}: Child ${labelOf(member)} already in ${labelOf(holder)}`,
      );
      return undefined;
    }
    members.push(member);
  }
  return members;
}

/** Moves the members into the places of their references. */
function nest(container: Element, members: readonly CibObject[]): void {
  for (const { parent, element } of members) replaceChild(parent, element);
  container.children = container.children.flatMap((child) =>
    child.name === MEMBER ? (members.find(({ id }) => id === child.attributes.id)?.element ?? []) : child,
  );
}

async function addObject(configuration: Configuration, statement: Statement): Promise<boolean> {
  const { session, cib } = configuration;
  const { kind, element } = statement;
  const problem = oldFormProblem(session, element);
  if (problem) return session.error(problem);

  const members = await findMembers(configuration, statement);
  if (!members) return false;

  await resolveReferences(configuration, element);
  assignIds(element, cib);

  ensureSection(cib, kind).children.push(element);
  nest(element, members);

  if (isContainer(element))
    await passConstraints(
      configuration,
      members.map(({ id }) => id),
      idOf(statement),
    );
  if (element.attributes.class) await metadataOf(session, element);
  await isExpressible(session, statement, configuration.context);
  return true;
}

/** Members that the new definition leaves out become resources of their own. */
export async function replaceObject(
  configuration: Configuration,
  earlier: CibObject,
  statement: Statement,
): Promise<boolean> {
  const { cib } = configuration;
  const { kind, element } = statement;
  const problem = oldFormProblem(configuration.session, element);
  if (problem) return configuration.session.error(problem);

  const members = await findMembers(configuration, statement, earlier.element);
  if (!members) return false;

  if (kind.name === 'node' && element.attributes.id === element.attributes.uname) element.attributes.id = earlier.id;
  inheritIds(element, earlier.element);
  await resolveReferences(configuration, element);

  replaceChild(earlier.parent, earlier.element, element);
  assignIds(element, cib);
  nest(element, members);
  ensureSection(cib, kind).children.push(...earlier.element.children.filter(isResource));
  return true;
}

/** Sets the pairs that are given, and keeps the others. */
function mergeSets(target: Element, given: Element): void {
  const rules = given.children.filter(({ name }) => name === 'rule');
  if (rules.length > 0) target.children = [...rules, ...target.children.filter(({ name }) => name !== 'rule')];

  for (const child of given.children.filter(({ name }) => name !== 'rule' && name !== COMMENT)) {
    const isPair = child.name === 'nvpair';
    const present = isPair
      ? pairNamed(pairsOf(target), child.attributes.name ?? '')
      : target.children.find(({ name }) => name === child.name);

    if (!present) target.children.push(child);
    else if (isPair) present.attributes.value = child.attributes.value ?? '';
    else mergeSets(present, child);
  }
}

export function mergeObject(configuration: Configuration, earlier: CibObject, { element }: Statement): void {
  mergeSets(earlier.element, element);
  assignIds(earlier.element, configuration.cib);
}

/** What typing a statement does: options and nodes are added to, and any other id must be new. */
export async function define(configuration: Configuration, statement: Statement): Promise<boolean> {
  const { session } = configuration;
  const { keyword } = statement.kind;
  const id = idOf(statement);
  if (!hasValidId(statement)) {
    await session.error(`${id}: invalid object id`);
    return session.error(`No ID found for ${keyword}: ${xmlLine(statement.element)}`);
  }

  const earlier = configuration.counterpartOf(statement);
  if (!earlier) return addObject(configuration, statement);
  if (earlier.kind !== statement.kind || (keyword !== 'node' && !defaultSetId(keyword)))
    return session.error(
      `Cannot create ${keyword} with ID '${id}': Found existing ${earlier.kind.keyword} with same ID.`,
    );

  mergeObject(configuration, earlier, statement);
  configuration.touch(earlier);
  return true;
}
