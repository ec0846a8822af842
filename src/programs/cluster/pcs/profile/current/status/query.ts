/** `pcs status query resource`: questions for scripts, answered by the output and the exit status. */

import { entryOf } from '../../../../../../kernel/records';
import { parseXml } from '../../../../../../xml/parse';
import { childNamed, walk } from '../../../../../../xml/walk';
import type { Pcs } from '../../../context';
import { runCrm } from '../../../crm';
import { PcsError, UsageScreenError } from '../../../errors';
import { compareText, quoteList } from '../../../reports';
import { MON_STATUS } from '../../../resource/running';
import { type Command, PcsUsageError } from '../../../router';
import { crmMonFailure } from '../../../status/status';
import { baseId, findInstances, type Instance, type Match, topResources } from './instances';
import { choice, isInState, parseStateQuery } from './state';

/** The exit status of a query that is false. 1 is for errors. */
const FALSE = 2;

interface Answer {
  /** Absent in the answers of `get-` queries. */
  readonly truth?: boolean;
  readonly text?: string | undefined;
}

/** Checks a query's arguments before the status is read, and gives the function that answers it. */
type Query = (args: readonly string[]) => (top: readonly Instance[], id: string) => Answer;

function matchesOf(top: readonly Instance[], id: string): [Match, ...Match[]] {
  const [first, ...rest] = findInstances(top, id);
  if (!first) throw new PcsError(`Resource '${id}' does not exist`);
  return [first, ...rest];
}

function ofType(top: readonly Instance[], id: string, types: readonly string[]): Match {
  const [match] = matchesOf(top, id);
  const { type } = match.instance;
  if (types.includes(type)) return match;
  throw new PcsError(
    `Resource '${id}' has unexpected type '${type}'. This command works only for resources of type ${quoteList(types)}`,
  );
}

function withoutArguments(answer: ReturnType<Query>): Query {
  return (args) => {
    if (args.length > 0) throw new PcsUsageError();
    return answer;
  };
}

/** The type and its qualifiers, such as `clone unique promotable`. */
function typeWords({ type, attributes }: Instance): string[] {
  const unique = attributes.unique === 'true' ? ['unique'] : [];
  return [type, ...unique, ...(attributes.multi_state === 'true' ? ['promotable'] : [])];
}

const isType: Query = ([word, ...qualifiers]) => {
  if (word === undefined || qualifiers.some((each) => each !== 'unique' && each !== 'promotable'))
    throw new PcsUsageError();
  const type = choice('resource type', word, ['bundle', 'clone', 'group', 'primitive']);
  const impossible = qualifiers.find((each) => type !== 'clone' && !(type === 'bundle' && each === 'unique'));
  if (impossible !== undefined) throw new PcsError(`type '${type}' cannot be ${impossible}`);
  return (top, id) => {
    const words = typeWords(matchesOf(top, id)[0].instance);
    return { truth: [type, ...qualifiers].every((each) => words.includes(each)) };
  };
};

const isState: Query = (args) => {
  const query = parseStateQuery(args);
  return (top, id) => ({ truth: isInState(id, matchesOf(top, id), top, query) });
};

function isIn(container: Instance['type'], memberTypes: readonly string[]): Query {
  return ([wanted, ...more]) => {
    if (more.length > 0) throw new PcsUsageError();
    return (top, id) => {
      const parent = ofType(top, id, memberTypes).parents.find(({ type }) => type === container);
      const text = parent && baseId(parent);
      return { truth: text !== undefined && (wanted ?? text) === text, text };
    };
  };
}

const QUERIES: Readonly<Record<string, Query>> = {
  exists: withoutArguments((top, id) => ({ truth: findInstances(top, id).length > 0 })),
  'is-stonith': withoutArguments((top, id) => ({
    truth: matchesOf(top, id)[0].instance.attributes.resource_agent?.startsWith('stonith:') === true,
  })),
  'is-type': isType,
  'is-state': isState,
  'is-in-group': isIn('group', ['primitive']),
  'is-in-clone': isIn('clone', ['group', 'primitive']),
  'is-in-bundle': isIn('bundle', ['primitive']),
  'get-type': withoutArguments((top, id) => ({ text: typeWords(matchesOf(top, id)[0].instance).join(' ') })),
  'get-nodes': withoutArguments((top, id) => {
    const nodes = new Set(matchesOf(top, id).flatMap(({ instance }) => instance.nodes));
    return { text: [...nodes].sort(compareText).join('\n') };
  }),
  'get-members': withoutArguments((top, id) => {
    const { children } = ofType(top, id, ['bundle', 'clone', 'group']).instance;
    return { text: [...new Set(children.filter((child) => !child.isImplicit).map(baseId))].join('\n') };
  }),
  'get-index-in-group': withoutArguments((top, id) => {
    const {
      instance,
      parents: [parent],
    } = ofType(top, id, ['primitive']);
    if (parent?.type !== 'group') throw new PcsError(`Resource '${id}' is not in a group`);
    return { text: String(parent.children.indexOf(instance)) };
  }),
};

/** A failed crm_mon's status message and errors, one a line. */
function errorsIn(answer: string): string {
  const status = answer.startsWith('<') ? childNamed(parseXml(answer), 'status') : undefined;
  if (!status) return answer;
  return [
    status.attributes.message,
    ...[...walk(status)].flatMap(({ name, text }) => (name === 'error' ? text : [])),
  ].join('\n');
}

async function ask(pcs: Pcs, id: string, name: string, query: Query, args: readonly string[]): Promise<number> {
  pcs.options.allow('-f', ...(name.startsWith('get-') ? [] : ['--quiet']));
  const answer = query(args);
  const mon = await runCrm(pcs, MON_STATUS);
  if (mon.status !== 0) throw crmMonFailure(errorsIn(mon.stdout || mon.stderr));
  const { truth, text } = answer(topResources(parseXml(mon.stdout)), id);
  if (!pcs.options.has('--quiet')) {
    if (truth !== undefined) pcs.print(truth ? 'True' : 'False');
    if (text !== undefined) pcs.print(text);
  }
  return truth === false ? FALSE : 0;
}

export const queryResource: Command = {
  options: 'any',
  async run(pcs, [id, name = '', ...args]) {
    if (id === undefined) throw new PcsUsageError();
    const query = entryOf(QUERIES, name);
    const usage = ['status', 'query', 'resource', '<resource-id>'];
    if (!query) throw new UsageScreenError([...usage, '']);
    try {
      return await ask(pcs, id, name, query, args);
    } catch (failure) {
      throw failure instanceof PcsUsageError ? new UsageScreenError([...usage, name]) : failure;
    }
  },
};
