/** What schema 4.0 refuses of the syntax that the 3.x schemas allow, as the real validator shows it. */

import type { Element } from '../../../world/xml';
import { childNamed } from '../../../xml/walk';
import { REMOVED_CLASSES, REMOVED_META_ATTRIBUTES, REMOVED_PROPERTY, RENAMED_PROPERTIES } from './removed-syntax';

type Violation = { at: Element; message: string };

const HIGHEST_FENCING_LEVEL = 9;

export function violation(cib: Element, schema: string): Violation | null {
  const configuration = childNamed(cib, 'configuration');
  return schema === 'pacemaker-4.0' && configuration ? firstBelow(configuration) : null;
}

function firstBelow(parent: Element): Violation | null {
  for (const at of parent.children) {
    if (isRemovedElement(at, parent)) return { at, message: `Did not expect element ${at.name} there` };
    if (hasRemovedAttribute(at, parent)) return { at, message: `Element ${at.name} failed to validate attributes` };
    const below = firstBelow(at);
    if (below) return below;
  }
  return null;
}

function isRemovedElement(element: Element, parent: Element): boolean {
  if (element.name === 'rule') return parent.name === 'rsc_location' && childNamed(parent, 'rule') !== element;
  return ['master', 'rkt', 'lifetime'].includes(element.name);
}

function hasRemovedAttribute({ name, attributes }: Element, parent: Element): boolean {
  switch (name) {
    case 'nvpair':
      return isRemovedPair(attributes, parent.name);
    case 'primitive':
    case 'template':
      return REMOVED_CLASSES.includes(attributes.class ?? '');
    case 'node':
      return attributes.type === 'ping';
    case 'docker':
    case 'podman':
      return 'masters' in attributes;
    case 'date_spec':
    case 'duration':
      return 'moon' in attributes;
    case 'fencing-level':
      return Number(attributes.index) > HIGHEST_FENCING_LEVEL;
    default:
      return false;
  }
}

function isRemovedPair({ name, value, 'id-ref': reference }: Element['attributes'], set: string): boolean {
  if (reference !== undefined) return name !== undefined;
  if (name === undefined || value === undefined) return true;
  if (set === 'meta_attributes') return REMOVED_META_ATTRIBUTES.has(name);
  if (set !== 'cluster_property_set') return false;
  return (
    name === REMOVED_PROPERTY || RENAMED_PROPERTIES.has(name) || (name === 'stonith-action' && value === 'poweroff')
  );
}
