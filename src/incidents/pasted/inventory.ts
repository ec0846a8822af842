/** What an incomplete configuration does define. It says nothing of what is absent, which may only have been cut off. */

import type { Translated } from '../../text/translated';
import type { Element } from '../../world/xml';
import { descendant, walk } from '../../xml/walk';
import { PARTS, type Part } from './draft';
import { say } from './messages';

const ITEMS_MAX = 20;
const RESOURCE = /^(?:primitive|group|clone|master|bundle)$/;

const listed = (items: readonly string[]) =>
  items.slice(0, ITEMS_MAX).join(', ') + (items.length > ITEMS_MAX ? ` (+${items.length - ITEMS_MAX})` : '');

function resourceText({ name, attributes, children }: Element): string {
  const members = children.filter((child) => RESOURCE.test(child.name)).map(resourceText);
  const agent = [attributes.class, attributes.provider, attributes.type].filter(Boolean).join(':');
  return `${attributes.id} (${members.length > 0 ? `${name}: ${listed(members)}` : agent || name})`;
}

function constraintText(constraint: Element): string {
  const subjects = [...walk(constraint)].flatMap(({ name, attributes }) =>
    name === 'resource_ref'
      ? [attributes.id]
      : [
          attributes.rsc,
          attributes['rsc-pattern'],
          attributes['with-rsc'],
          attributes.first,
          attributes.then,
          attributes.node,
        ],
  );
  return `${constraint.name.replace('rsc_', '')} (${listed(subjects.filter((subject) => subject !== undefined))})`;
}

/** Names only, since a value may be a secret. */
export function inventoryOf(cib: Element): Translated[] {
  const within = (section: string) => descendant(cib, 'configuration', section)?.children ?? [];
  const isDevice = ({ attributes }: Element) => attributes.class === 'stonith';
  const resources = within('resources').filter(({ name }) => RESOURCE.test(name));
  const items: Record<Part, string[]> = {
    nodes: within('nodes').flatMap(({ attributes }) => attributes.uname ?? []),
    resources: resources.filter((each) => !isDevice(each)).map(resourceText),
    fencing: resources.filter(isDevice).map(resourceText),
    constraints: within('constraints').map(constraintText),
    properties: within('crm_config').flatMap(({ children }) =>
      children.flatMap(({ attributes }) => attributes.name ?? []),
    ),
  };
  return PARTS.filter((part) => items[part].length > 0).map((part) =>
    say((t) => t.defined(t.part[part], listed(items[part]))),
  );
}
