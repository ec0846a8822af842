/** Checks primitives and templates against their agents' metadata. */

import { namesIn } from '../../../../../kernel/support';
import { FENCING_ATTRIBUTES } from '../../../../../pacemaker/controller/option-support';
import type { Element } from '../../../../../world/xml';
import { byId } from '../../../../../xml/walk';
import { agentName } from '../../language/resources';
import type { Configuration } from '../configuration';
import { type CibObject, operationsOf, pairNamed, pairsIn, pairsOf } from '../objects';
import { agentAbsence, type Metadata, metadataOf } from './agents';
import { departuresFromAdvice, invalidFields } from './operations';
import type { Report } from './report';

/** A primitive with what it inherits. Undefined if its template doesn't exist. */
export function withTemplate(configuration: Configuration, primitive: Element): Element | undefined {
  if (primitive.attributes.template === undefined) return primitive;

  const template = configuration.find(primitive.attributes.template)?.element;
  if (template?.name !== 'template') return undefined;
  return { ...template, children: [...primitive.children, ...template.children] };
}

function parameterNames({ cib }: Configuration, { children }: Element): Set<string> {
  const resolved = (each: Element) => (each.attributes['id-ref'] && byId(cib, each.attributes['id-ref'])) || each;
  const pairs = children
    .filter(({ name }) => name === 'instance_attributes')
    .map(resolved)
    .flatMap(pairsOf);
  return new Set(pairs.flatMap((pair) => pair.attributes.name ?? resolved(pair).attributes.name ?? []));
}

/** A parameter with an old and a new name is never demanded. */
const requiredNames = ({ parameters }: Metadata): string[] =>
  parameters.flatMap(({ name = '', required, deprecated, obsoletes }) =>
    required === '1' && !deprecated && !obsoletes ? name : [],
  );

export async function checkPrimitive(
  configuration: Configuration,
  { id, element }: CibObject,
  report: Report,
): Promise<void> {
  const primitive = withTemplate(configuration, element);
  if (!primitive) return report.fail(element.attributes.template ?? '', 'no such resource template');

  const metadata = await metadataOf(configuration.session, primitive);
  if (!metadata)
    return report.fail(
      agentName(primitive),
      agentAbsence(configuration.session, primitive) ?? 'no such resource agent',
    );

  const isDevice = primitive.attributes.class === 'stonith';
  const operations = operationsOf(primitive);
  const advice = isDevice
    ? []
    : departuresFromAdvice(operations, metadata, configuration.option('op_defaults', 'timeout'));
  for (const text of [...advice, ...invalidFields(operations)]) await report.warn(id, text);

  const given = parameterNames(configuration, primitive);
  for (const name of element.name === 'template' ? [] : requiredNames(metadata))
    if (!given.has(name)) await report.fail(id, `required parameter "${name}" not defined`);

  const known = [
    ...metadata.parameters.map(({ name }) => name),
    ...(isDevice ? namesIn(FENCING_ATTRIBUTES.works) : []),
  ];
  for (const name of given) if (!known.includes(name)) await report.fail(id, `parameter "${name}" is not known`);
}

/** Reports the unique parameters whose value one of the objects shares with another primitive. */
export async function checkUniqueness(
  configuration: Configuration,
  objects: readonly CibObject[],
  report: Report,
): Promise<void> {
  const { session } = configuration;
  const checked = new Set(objects.flatMap(({ kind, id }) => (kind.name === 'primitive' ? id : [])));
  if (checked.size === 0) return;

  const uses = new Map<string, { setting: string; ids: string[] }>();
  for (const { id, element } of configuration.ofKind('primitive')) {
    const primitive = withTemplate(configuration, element);
    if (!primitive) continue;

    for (const { name = '', unique } of (await metadataOf(session, primitive))?.parameters ?? []) {
      const value = pairNamed(pairsIn(element, 'instance_attributes'), name)?.attributes.value;
      if (unique !== '1' || value === undefined) continue;

      const setting = `"${name}": "${value}"`;
      const key = `${agentName(primitive)} ${setting}`;
      uses.set(key, { setting, ids: [...(uses.get(key)?.ids ?? []), id] });
    }
  }

  for (const { setting, ids } of uses.values()) {
    if (ids.length === 1 || !ids.some((id) => checked.has(id))) continue;

    report.hasErrors = true;
    await session.warning(`Resources ${ids.sort().join(',')} violate uniqueness for parameter ${setting}`);
  }
}
