import type { Element } from '../../../../world/xml';
import { childNamed } from '../../../../xml/walk';

/** An `op` of the primitive replaces the template's of the same name and role. */
function identity({ attributes: { name, role } }: Element): string {
  return `${name} ${role === undefined || /^(Started|Slave|Unpromoted)$/.test(role) ? '' : role}`;
}

/** A primitive with all that it takes from its template. Its own attribute sets come last, and so they win. */
export function withTemplate(primitive: Element, template: Element): Element {
  const own = childNamed(primitive, 'operations');
  const inherited = childNamed(template, 'operations');
  const children = [...template.children, ...primitive.children];
  const attributes = { ...template.attributes, id: primitive.attributes.id ?? '' };
  if (!own || !inherited) return { name: 'primitive', attributes, children };
  const replaced = new Set(own.children.map(identity));
  const operations = {
    ...own,
    children: [...own.children, ...inherited.children.filter((op) => !replaced.has(identity(op)))],
  };
  return {
    name: 'primitive',
    attributes,
    children: [...children.filter(({ name }) => name !== 'operations'), operations],
  };
}
