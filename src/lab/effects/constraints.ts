/** Constraints as they were written, under keys that don't depend on their ids. */
import { shortName } from '../../analysis/facts/clusters';
import { entryOf } from '../../kernel/records';
import type { Element } from '../../world/xml';
import { childNamed } from '../../xml/walk';
import type { Entries } from '../grading/state/entries';

const DEFAULT_OPTION = /^(id=|[\w-]*role=Started$|\w+-action=start$|kind=Mandatory$|symmetrical=true$|boolean-op=and$)/;

/** The attributes that name what a plain constraint binds. */
const OPERANDS = ['first', 'then', 'rsc', 'with-rsc', 'node', 'ticket'];

const optionsOf = ({ attributes }: Element, except: readonly string[] = []) =>
  Object.entries(attributes)
    .flatMap(([name, value]) => (except.includes(name) ? [] : `${name}=${value}`))
    .filter((option) => !DEFAULT_OPTION.test(option))
    .sort();

/** A rule or a resource set, much as pcs takes it. */
function textOf(element: Element): string {
  const { name, attributes, children } = element;
  if (name === 'resource_ref') return attributes.id ?? '';
  if (name === 'expression') return [attributes.attribute, attributes.operation, attributes.value].join(' ').trim();

  return [name.replace(/^(resource|rsc)_/, ''), ...optionsOf(element), ...children.map(textOf)].join(' ');
}

function entryFor(constraint: Element): { key: string; options: string } {
  const { name, attributes, children } = constraint;
  const operands = OPERANDS.flatMap((operand) => {
    const value = entryOf(attributes, operand);
    return operand === 'node' && value ? shortName(value) : (value ?? []);
  });
  if (children.length > 0 || operands.length !== 2)
    return { key: `constraint other ${textOf(constraint)}`, options: '' };

  return {
    key: `constraint ${name.replace('rsc_', '')} ${operands.join(' ')}`,
    options: optionsOf(constraint, OPERANDS).join(' '),
  };
}

export function* constraintEntries(configuration: Element): Entries {
  const entries = childNamed(configuration, 'constraints')?.children.map(entryFor) ?? [];

  for (const [key, alike] of Map.groupBy(entries, (entry) => entry.key))
    yield [key, alike.flatMap(({ options }) => options || []).join('; ') || true];
}
