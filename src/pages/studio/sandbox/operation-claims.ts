import { readCommandLine } from '../../../shell/bash/command-line';
import type { Element } from '../../../world/xml';
import { childNamed, walk } from '../../../xml/walk';
import { type Claim, type Claims, type ClusterContext, celCall, celMember, celSame, celText } from './claim';
import { CLAIMS } from './claim-messages';
import { configuredCorrectly, exists, resourcesIn } from './resource-claims';

/** A resource's operations of one name, each as its `name=value` options. */
interface Task {
  readonly id: string;
  readonly name: string;
  readonly tool: string;
  /** Undefined if the start lacks the resource. */
  readonly before: readonly string[][] | undefined;
  readonly after: readonly string[][];
}

const ALWAYS_SET = ['interval', 'timeout', 'role', 'on-fail'];

const operationsOf = (resource?: Element) => (resource && childNamed(resource, 'operations')?.children) ?? [];

function optionsOf(operation: Element): string[] {
  const { id: _id, name: _name, ...own } = operation.attributes;
  const parameters = [...walk(operation)].filter(({ name }) => name === 'nvpair');
  return [...Object.entries(own), ...parameters.map(({ attributes: { name, value } }) => [name, value])].map((pair) =>
    pair.join('='),
  );
}

/** The options that follow an operation's name in the commands that may name its resource. */
function typedOptions(typed: string, { id, name }: Task): string[] {
  return readCommandLine(typed).commands.flatMap((command) => {
    const words = command.map(({ text }) => text.replace(/['"]/g, ''));
    if (!words.some((word) => word === id || word.includes('$'))) return [];
    return words.filter((_, at) => words.slice(0, at).findLast((word) => !word.includes('=')) === name);
  });
}

function hasOperation({ id, name }: Task, options: readonly string[] = []): string {
  const conditions = options.map((option) => {
    const [key = '', value = ''] = option.split(/=(.*)/s);
    return (ALWAYS_SET.includes(key) ? '' : `${celText(key)} in o && `) + celSame(`o${celMember(key)}`, value);
  });
  return `${celCall('operations', id)}.exists(o, ${[`o.name == ${celText(name)}`, ...conditions].join(' && ')})`;
}

function repairOf({ id, name, tool, before, after }: Task, witness: string): Claim['repair'] {
  const written = after.map((options) => `${name} ${options.join(' ')}`);
  if (!before && after.length === 1)
    return { when: exists(witness, id), command: `${tool} update ${id} op ${written[0]}` };
  // An update can't tell which of several is meant, and a mistyped one makes pcs refuse the right one.
  const count = `size(${celCall('operations', id)}.filter(o, o.name == ${celText(name)}))`;
  return {
    slip: 'stray',
    when: before ? `${count} > ${before.length}` : exists(witness, id),
    command: [
      `pcs resource op remove ${id} ${name}`,
      ...written.map((each) => `pcs resource op add ${id} ${each} --force`),
    ].join('; '),
  };
}

/** pcs adds the agent's default operations to a new resource, so of those only what the author typed is claimed. */
function* taskClaims(task: Task, { witness, typed }: ClusterContext): Claims {
  const { id, name, before, after } = task;
  const given = typedOptions(typed, task);
  for (const options of after) {
    const wanted = options.filter((option) => given.includes(option) || before?.flat().includes(option) === false);
    const shown = wanted.join(' ');
    if (wanted.length > 0)
      yield {
        name: `${id} ${name}`,
        holds: options.includes('enabled=false') ? `!${hasOperation(task)}` : hasOperation(task, wanted),
        text: CLAIMS.operation(id, name, shown),
        discreet: configuredCorrectly(id),
        repair: repairOf(task, witness),
      };
  }
  for (const options of before && before.length > after.length ? before : []) {
    const interval = after.length === 0 ? [] : options.filter((option) => option.startsWith('interval='));
    const shown = [name, ...interval].join(' ');
    yield {
      name: `${id} no ${name}`,
      holds: `!${hasOperation(task, interval)}`,
      text: CLAIMS.noOperation(id, shown),
    };
  }
}

export function* operationClaims(context: ClusterContext): Claims {
  for (const resource of resourcesIn(context.configuration)) {
    const { id = '', class: kind } = resource.attributes;
    const tool = kind === 'stonith' ? 'pcs stonith' : 'pcs resource';
    const former = resourcesIn(context.initial).find(({ attributes }) => attributes.id === id);
    for (const name of new Set(
      [former, resource].flatMap(operationsOf).map(({ attributes }) => attributes.name ?? ''),
    )) {
      const named = (owner: Element) =>
        operationsOf(owner)
          .filter(({ attributes }) => attributes.name === name)
          .map(optionsOf);
      yield* taskClaims({ id, name, tool, before: former && named(former), after: named(resource) }, context);
    }
  }
}
