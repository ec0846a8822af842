import { entryOf, setEntry } from '../../../../kernel/records';
import type { Element } from '../../../../world/xml';
import { IdMaker, idComplaint } from '../cib/ids';
import { newElement } from '../cib/nvset';
import type { Pcs } from '../context';
import { LibraryError, PcsError } from '../errors';
import { compareText, error, type Report } from '../reports';
import { capitalize, findResource, parentResource, roleForCib, roleToShow } from '../resource/find';
import { PcsUsageError } from '../router';
import { isScore, parseOptions, quotePair } from '../text';
import { badOptions, badValue, missingOptions } from '../validate';
import { constraintsOf, reportDuplicates, reportResource } from './common';

interface ResourceSet {
  readonly ids: readonly string[];
  readonly options: ReadonlyMap<string, string>;
}

type Kind = 'order' | 'colocation' | 'ticket';

const SET_OPTIONS = ['action', 'require-all', 'role', 'sequential'];
const ACTIONS = ['demote', 'promote', 'start', 'stop'];

const CONSTRAINT_OPTIONS: Readonly<Record<Kind, readonly string[]>> = {
  order: ['id', 'kind', 'symmetrical'],
  colocation: ['id', 'score'],
  ticket: ['id', 'loss-policy', 'ticket'],
};

/** Cuts `A B opt=x set C D setoptions …` into sets and the constraint's options. */
function parse(args: readonly string[]): { sets: ResourceSet[]; options: Map<string, string> } {
  const at = args.indexOf('setoptions');
  if (at >= 0 && args.indexOf('setoptions', at + 1) >= 0) throw new PcsUsageError();
  const words = at < 0 ? args : args.slice(0, at);
  const groups: string[][] = [[]];
  for (const word of words) {
    if (word === 'set') groups.push([]);
    else groups.at(-1)?.push(word);
  }
  const sets = groups.map((group) => {
    const ids = group.filter((word) => !word.includes('='));
    if (ids.length === 0) throw new PcsUsageError();
    return { ids, options: parseOptions(group.filter((word) => word.includes('='))) };
  });
  return { sets, options: parseOptions(at < 0 ? [] : args.slice(at + 1)) };
}

function checkSet(pcs: Pcs, set: ResourceSet): void {
  const unknown = [...set.options.keys()].filter((name) => !SET_OPTIONS.includes(name));
  if (unknown.length > 0) pcs.report(badOptions(unknown, SET_OPTIONS, 'set'));
  const check = (name: string, allowed: readonly string[]) => {
    const value = set.options.get(name);
    if (value !== undefined && !allowed.includes(value)) pcs.report(badValue(name, value, allowed));
  };
  const { roles, setBooleanProblem } = pcs.profile.constraints;
  const checkBoolean = (name: string) => {
    const value = set.options.get(name);
    if (value !== undefined) pcs.report(...setBooleanProblem(name, value));
  };
  check('action', ACTIONS);
  checkBoolean('require-all');
  check('role', roles);
  const role = set.options.get('role');
  const modern = entryOf({ Master: 'Promoted', Slave: 'Unpromoted' }, role ?? '');
  if (modern !== undefined && roles.includes(role ?? ''))
    pcs.deprecated(
      `Value '${role}' of option role is deprecated and should not be used, use '${modern}' value instead`,
    );
  checkBoolean('sequential');
}

export function ticketNameProblems(ticket: string): Report[] {
  if (/^[a-zA-Z0-9-]{1,63}$/.test(ticket)) return [];
  return [error(`booth ticket name '${ticket}' is not valid, use up to 63 alphanumeric characters or dash`)];
}

/** The members of a group are ordered by the group. */
function checkGroups(cib: Element, ids: readonly string[]): void {
  const groups = [...new Set(ids)].flatMap((id) => {
    const resource = findResource(cib, id);
    const parent = resource && parentResource(cib, resource);
    return parent?.name === 'group' ? [parent] : [];
  });
  if (new Set(groups).size < groups.length)
    throw new PcsError('Cannot create an order constraint for resources in the same group');
}

/** Fails at once: the options of the constraint as a whole. */
function checkConstraint(pcs: Pcs, kind: Kind, options: ReadonlyMap<string, string>, cib: Element): void {
  const fail = (report: { message: string }): never => {
    throw new PcsError(report.message);
  };
  const allowed = CONSTRAINT_OPTIONS[kind];
  if (kind === 'ticket') {
    const unknown = [...options.keys()].filter((name) => !allowed.includes(name));
    if (unknown.length > 0) fail(badOptions(unknown, allowed, null));
    if (!options.get('ticket')) fail(missingOptions(['ticket'], null));
    const policy = options.get('loss-policy');
    const policies = ['demote', 'fence', 'freeze', 'stop'];
    const problems: Report[] = ticketNameProblems(options.get('ticket') ?? '');
    if (policy !== undefined && !policies.includes(policy)) problems.unshift(badValue('loss-policy', policy, policies));
    if (problems.length > 0) throw new LibraryError(problems);
  } else {
    const unknown = [...options.keys()].filter((name) => !allowed.includes(name));
    if (unknown.length > 0) fail(badOptions(unknown, allowed, null));
  }
  const score = options.get('score');
  if (score !== undefined && !isScore(score))
    fail(error(`invalid score '${score}', use integer or INFINITY or -INFINITY`));
  const order = options.get('kind');
  const kinds = ['Mandatory', 'Optional', 'Serialize'];
  if (order !== undefined && !kinds.includes(capitalize(order))) fail(badValue('kind', order, kinds));
  const { booleans } = pcs.profile.constraints;
  const symmetrical = options.get('symmetrical');
  if (symmetrical !== undefined && !booleans.includes(symmetrical.toLowerCase()))
    fail(badValue('symmetrical', symmetrical, booleans));
  const id = options.get('id');
  if (id !== undefined) {
    const complaint = idComplaint(id, 'constraint id');
    if (complaint) fail(error(complaint));
    if (new IdMaker(cib).has(id)) fail(error(`'${id}' already exists`));
  }
}

/** `pcs constraint order|colocation|ticket set`. */
export function setCommand(kind: Kind) {
  return async (pcs: Pcs, args: string[]): Promise<void> => {
    if (args.length === 0) throw new PcsUsageError();
    const { sets, options } = parse(args);
    const cib = await pcs.cib();
    checkConstraint(pcs, kind, options, cib);
    const ids = sets.flatMap((set) => set.ids);
    const checks = [() => ids.map((id) => reportResource(pcs, cib, id)), () => sets.map((set) => checkSet(pcs, set))];
    for (const check of pcs.profile.constraints.stopsAtFirstResource ? checks : checks.toReversed()) {
      check();
      pcs.stopOnErrors();
    }
    if (kind === 'order') checkGroups(cib, ids);
    const constraint = build(cib, kind, sets, options);
    checkDuplicate(pcs, cib, constraint);
    constraintsOf(cib).children.push(constraint);
    await pcs.push(cib);
  };
}

/** First and last character of up to three resources: what ids of sets are made of. */
function abbreviate(sets: readonly ResourceSet[]): string {
  return sets
    .flatMap((set) => set.ids)
    .slice(0, 3)
    .map((id) => `${id.charAt(0)}${id.charAt(id.length - 1)}`)
    .join('');
}

function build(cib: Element, kind: Kind, sets: readonly ResourceSet[], options: ReadonlyMap<string, string>): Element {
  const ids = new IdMaker(cib);
  const attributes: Record<string, string> = {};
  for (const [name, value] of options) {
    setEntry(
      attributes,
      name,
      name === 'kind' ? capitalize(value) : name === 'symmetrical' ? value.toLowerCase() : value,
    );
  }
  const wanted = options.get('id');
  if (wanted !== undefined) ids.take(wanted);
  const id = wanted ?? ids.make(`${kind}_set_${abbreviate(sets)}`);
  attributes.id = id;
  if (kind === 'colocation') attributes.score ??= 'INFINITY';
  const elements = sets.map((set) => {
    const own: Record<string, string> = {};
    for (const [name, value] of set.options) {
      setEntry(own, name, name === 'role' ? roleForCib(cib, capitalize(value)) : value);
    }
    own.id = ids.make(`${id}_set`);
    return newElement(
      'resource_set',
      own,
      set.ids.map((resource) => newElement('resource_ref', { id: resource })),
    );
  });
  return newElement(`rsc_${kind}`, attributes, elements);
}

function checkDuplicate(pcs: Pcs, cib: Element, constraint: Element): void {
  const shape = (element: Element) =>
    JSON.stringify([
      element.attributes.ticket,
      element.children.map((set) => set.children.map((reference) => reference.attributes.id)),
    ]);
  const same = constraintsOf(cib).children.filter(
    (each) => each.name === constraint.name && each.children.length > 0 && shape(each) === shape(constraint),
  );
  reportDuplicates(pcs, same, (each) => setConstraintLine(each, true));
}

function optionWords(attributes: Readonly<Record<string, string>>): string[] {
  return Object.entries(attributes)
    .filter(([name]) => name !== 'id')
    .sort(([first], [second]) => compareText(first, second))
    .map(([name, value]) => quotePair(name, name === 'role' ? roleToShow(value) : value));
}

/** A constraint with sets on one line. */
export function setConstraintLine(constraint: Element, ids: boolean): string {
  const words: string[] = [];
  for (const set of constraint.children.filter((child) => child.name === 'resource_set')) {
    words.push(
      'set',
      ...set.children.map((reference) => reference.attributes.id ?? ''),
      ...optionWords(set.attributes),
    );
    if (ids) words.push(`(id:${set.attributes.id})`);
  }
  const options = optionWords(constraint.attributes);
  if (options.length > 0) words.push('setoptions', ...options);
  if (ids) words.push(`(id:${constraint.attributes.id})`);
  return words.join(' ');
}

/** The constraints with sets below their title; nothing where there are none. */
export function setConstraintLines(constraints: readonly Element[], ids: boolean): string[] {
  if (constraints.length === 0) return [];
  return ['Resource Sets:', ...constraints.map((constraint) => `  ${setConstraintLine(constraint, ids)}`)];
}
