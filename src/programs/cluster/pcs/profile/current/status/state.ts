/** The query `is-state`. */
import { entryOf } from '../../../../../../kernel/records';
import { PcsError } from '../../../errors';
import { PcsUsageError } from '../../../router';
import { groupByKeywords, wordsOf } from '../../../text';
import { badValue } from '../../../validate';
import type { Instance, Match } from './instances';

type Test = (attributes: Readonly<Record<string, string>>) => boolean;

const flag =
  (name: string, value = 'true'): Test =>
  (attributes) =>
    entryOf(attributes, name) === value;
const role = (name: string) => flag('role', name);
const doing =
  (name: string): Test =>
  ({ role, pending }) =>
    role === name || pending === name;
const isDisabled: Test = ({ disabled, target_role }) => disabled === 'true' || target_role?.toLowerCase() === 'stopped';

const PENDING = ['Starting', 'Stopping', 'Promoting', 'Demoting', 'Migrating', 'Monitoring'];

const STATES = new Map<string, Test>([
  ...['active', 'blocked', 'failed', 'failure_ignored', 'maintenance', 'managed', 'orphaned'].map(
    (name) => [name, flag(name)] as const,
  ),
  ...['Started', 'Stopped', 'Promoted', 'Unpromoted'].map((name) => [name.toLowerCase(), role(name)] as const),
  ...PENDING.map((name) => [name.toLowerCase(), doing(name)] as const),
  ['pending', (attributes) => PENDING.some((name) => doing(name)(attributes))],
  ['unmanaged', flag('managed', 'false')],
  ['disabled', isDisabled],
  ['enabled', (attributes) => !isDisabled(attributes)],
  ['locked_to', ({ locked_to }) => locked_to !== undefined],
]);

/** The states that crm_mon reports for a group, clone or bundle itself. */
const OWN_STATES = {
  primitive: [],
  group: ['maintenance', 'managed', 'unmanaged', 'disabled', 'enabled'],
  clone: ['maintenance', 'managed', 'unmanaged', 'disabled', 'enabled', 'failed', 'failure_ignored'],
  bundle: ['maintenance', 'managed', 'unmanaged', 'failed'],
} satisfies Record<Instance['type'], string[]>;

export interface StateQuery {
  readonly state: string;
  readonly test: Test;
  readonly node: string | undefined;
  readonly members: string | undefined;
  readonly instances: string | undefined;
}

/** A word in lower case, which must be among the allowed ones. */
export function choice(name: string, word: string, allowed: readonly string[]): string {
  if (!allowed.includes(word.toLowerCase())) throw new PcsError(badValue(name, word, allowed).message);
  return word.toLowerCase();
}

export function parseStateQuery(args: readonly string[]): StateQuery {
  const groups = groupByKeywords(args, ['on-node', 'members', 'instances']);
  const single = (keyword: string) => {
    const given = groups.get(keyword);
    if (given && given.length > 1) throw new PcsError(`'${keyword}' cannot be used more than once`);
    if (given && given[0]?.length !== 1) throw new PcsUsageError();
    return given?.[0]?.[0];
  };
  const quantifier = (keyword: string) => {
    const word = single(keyword);
    return word === undefined ? undefined : choice(keyword, word, ['all', 'any', 'none']);
  };
  const [word, lockedTo, ...more] = wordsOf(groups, '');
  if (word === undefined) throw new PcsUsageError();
  const state = choice('state', word, [...STATES.keys()]);
  if (more.length > 0 || (lockedTo !== undefined && state !== 'locked_to')) throw new PcsUsageError();
  const test = lockedTo === undefined ? (STATES.get(state) as Test) : flag('locked_to', lockedTo);
  return { state, test, node: single('on-node'), members: quantifier('members'), instances: quantifier('instances') };
}

function quantify(quantifier: string, results: readonly boolean[]): boolean {
  if (quantifier === 'all') return results.every(Boolean);
  return results.includes(true) === (quantifier === 'any');
}

function holds(instance: Instance, query: StateQuery): boolean {
  const { state, test, node, members, instances } = query;
  if (instance.type === 'primitive')
    return test(instance.attributes) && (node === undefined || instance.nodes.includes(node));
  const isGroup = instance.type === 'group';
  const asksParts = node !== undefined || members !== undefined || (!isGroup && instances !== undefined);
  const own: readonly string[] = OWN_STATES[instance.type];
  if (!asksParts && own.includes(state)) return test(instance.attributes);
  const results = instance.children.map((child) => holds(child, query));
  return quantify(isGroup ? (members ?? 'all') : (instances ?? 'any'), results);
}

/** `id` is the resource as it was typed, and `top` are all top-level resources of the cluster. */
export function isInState(
  id: string,
  matches: readonly [Match, ...Match[]],
  top: readonly Instance[],
  query: StateQuery,
): boolean {
  const [{ instance, parents }] = matches;
  const outermost = parents.at(-1) ?? instance;
  if (outermost.type === 'clone' && top.some(({ type }) => type === 'bundle')) {
    throw new PcsError('Queries on clone state when bundle resources are present in the cluster are unsupported');
  }
  const grouped = instance.type === 'clone' ? instance.children[0] : instance;
  if (query.members !== undefined && grouped?.type !== 'group') {
    throw new PcsError("'members' quantifier can be used only on group resources or group instances of cloned groups");
  }
  const hasInstances = (outermost.type === 'clone' || outermost.type === 'bundle') && !id.includes(':');
  if (query.instances !== undefined && !hasInstances) {
    throw new PcsError(
      "'instances' quantifier can be used only on clone resources and their instances, or on bundle resources and their replicas",
    );
  }
  const results = matches.map((match) => holds(match.instance, query));
  return quantify(instance === outermost ? 'any' : (query.instances ?? 'any'), results);
}
