/** Claims about which resources there are, and their operations. */

import { readCommandLine } from '../../../shell/bash/command-line';
import { translated } from '../../../text/translated';
import type { Element } from '../../../world/xml';
import { childNamed, walk } from '../../../xml/walk';
import {
  type Claim,
  type Claims,
  type ClusterContext,
  celCall,
  celList,
  celMember,
  celSame,
  celText,
  having,
} from './claim';

const isResource = ({ name }: Element) => ['primitive', 'group', 'clone'].includes(name);
const idOf = ({ attributes }: Element) => attributes.id ?? '';

export const resourcesIn = (configuration?: Element): Element[] =>
  configuration ? [...walk(configuration)].filter(isResource) : [];

export const exists = (witness: string, id: string): string =>
  celCall('cib', witness, `//resources//*${having({ id })}`);

export const configuredCorrectly = (id: string): Claim['discreet'] => ({
  subject: `resource ${id}`,
  name: `${id} configured`,
  text: translated(`${id} 리소스가 올바르게 설정되어 있습니다.`, `${id} is configured correctly.`),
});

export function* resourceClaims(context: ClusterContext): Claims {
  for (const resource of resourcesIn(context.configuration)) {
    yield resource.name === 'primitive' ? primitiveClaim(resource, context) : collectiveClaim(resource, context);
    yield* operationClaims(resource, context);
  }
}

const absent = (id: string) => translated(`${id} 리소스가 없습니다.`, `The resource ${id} does not exist.`);

function primitiveClaim(
  { attributes }: Element,
  { witness, configuration, initial }: ClusterContext,
): Omit<Claim, 'machine'> {
  const { id = '', type = '' } = attributes;
  const known = [initial, configuration].flatMap(resourcesIn).filter((each) => each.attributes.type === type);
  // One with a mistyped id holds the address or disk, so pcs refuses to create the right one.
  const strays = `${celCall('resources', type)}.filter(r, r.agent.endsWith(${celText(type)}) && !(r.id in ${celList([...new Set(known.map(idOf))])}))`;
  return {
    name: `resource ${id}`,
    holds: celCall('cib', witness, `//primitive${having({ id, type })}`),
    text: translated(`${id} 리소스(${type})가 있습니다.`, `There is a resource ${id} (${type}).`),
    opposite: absent(id),
    repair: {
      slip: 'misnamed',
      when: `size(${strays}) > 0`,
      command: `pcs ${attributes.class === 'stonith' ? 'stonith' : 'resource'} delete fact(${strays}[0].id)`,
    },
  };
}

function collectiveClaim(resource: Element, { witness }: ClusterContext): Omit<Claim, 'machine'> {
  const { name: kind, children } = resource;
  const id = idOf(resource);
  const members = children.filter(isResource).map(idOf);
  const inOrder = members.map((member) => `*${having({ id: member })}`).join('/following-sibling::');
  // One by one, because pcs refuses the whole list if any of them is in the group already.
  const regroup = members.map(
    (member, at) => `pcs resource group add ${id} ${member}${at > 0 ? ` --after ${members[at - 1]}` : ''}`,
  );
  return {
    name: `resource ${id}`,
    holds: celCall('cib', witness, `//${kind}${having({ id })}/${inOrder}`),
    text: translated(
      `${id} ${kind === 'group' ? '그룹' : '클론'}에 ${members.join(', ')} 리소스가 있습니다.`,
      `The ${kind} ${id} contains ${members.join(', ')}.`,
    ),
    opposite: absent(id),
    repair: {
      when: members.map((member) => exists(witness, member)).join(' && '),
      command: kind === 'group' ? regroup.join('; ') : `pcs resource clone ${members[0]} ${id}`,
    },
  };
}

const operationsOf = (resource?: Element) => (resource && childNamed(resource, 'operations')?.children) ?? [];

/** The options that follow an operation's name in the commands that name a resource. */
function typedOptions(typed: string, id: string, task: string): string[] {
  return readCommandLine(typed).commands.flatMap((command) => {
    const words = command.map(({ text }) => text.replace(/['"]/g, ''));
    if (!words.some((word) => word === id || word.includes('$'))) return [];
    return words.filter((_, at) => words.slice(0, at).findLast((word) => !word.includes('=')) === task);
  });
}

/** pcs adds the agent's default operations to a new resource, so of those only what the author typed is claimed. */
function* operationClaims(resource: Element, { witness, initial, typed }: ClusterContext): Claims {
  const id = idOf(resource);
  const former = resourcesIn(initial).find((each) => idOf(each) === id);
  const [before, after] = [operationsOf(former), operationsOf(resource)];
  const has = (task: string, ...conditions: string[]) =>
    `${celCall('operations', id)}.exists(o, ${[`o.name == ${celText(task)}`, ...conditions].join(' && ')})`;
  const discreet = configuredCorrectly(id);
  for (const operation of after) {
    const { id: _id, name: task = '', ...attributes } = operation.attributes;
    const parameters = [...walk(operation)].flatMap(({ name, attributes: pair }) =>
      name === 'nvpair' ? [[pair.name ?? '', pair.value ?? ''] as const] : [],
    );
    const all = [...Object.entries(attributes), ...parameters];
    const options = typedOptions(typed, id, task);
    const isChanged = (name: string) =>
      former &&
      !before.some((old) => old.attributes.name === task && old.attributes[name] === operation.attributes[name]);
    const wanted = all.filter(([name, value]) => options.includes(`${name}=${value}`) || isChanged(name));
    if (wanted.length === 0) continue;
    const written = (pairs: typeof all) => pairs.map((pair) => pair.join('=')).join(' ');
    const conditions = wanted.map(
      ([name, value]) =>
        (['interval', 'timeout', 'role', 'on-fail'].includes(name) ? '' : `${celText(name)} in o && `) +
        celSame(`o${celMember(name)}`, value),
    );
    yield {
      name: `${id} ${task} ${attributes.role ?? ''}`.trim(),
      holds: attributes.enabled === 'false' ? `!${has(task)}` : has(task, ...conditions),
      text: translated(
        `${id}에 ${task} 작업(${written(wanted)})이 있습니다.`,
        `${id} has a ${task} operation with ${written(wanted)}.`,
      ),
      discreet,
      repair: {
        when: exists(witness, id),
        command: `pcs ${resource.attributes.class === 'stonith' ? 'stonith' : 'resource'} update ${id} op ${task} ${written(all)}`,
      },
    };
  }
  for (const {
    attributes: { name: task = '', interval = '0' },
  } of before) {
    const count = (operations: readonly Element[]) =>
      operations.filter(({ attributes }) => attributes.name === task).length;
    if (count(after) < count(before))
      yield {
        name: `${id} no ${task}`,
        holds: `!${count(after) === 0 ? has(task) : has(task, celSame('o.interval', interval))}`,
        text: translated(
          `${id}에 ${task} 작업(interval=${interval})이 없습니다.`,
          `${id} has no ${task} operation with interval=${interval}.`,
        ),
      };
  }
}
