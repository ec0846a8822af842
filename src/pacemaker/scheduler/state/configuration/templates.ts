import type { Element } from '../../../../world/xml';
import { childNamed } from '../../../../xml/walk';

/** The key by which a primitive's `op` overrides its template's: the name and the role. */
function identity({ attributes: { name, role } }: Element): string {
  return `${name} ${role === undefined || /^(Started|Slave|Unpromoted)$/.test(role) ? '' : role}`;
}

/** Merges a template into a primitive. The primitive's own attribute sets come last, which gives them precedence. */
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
