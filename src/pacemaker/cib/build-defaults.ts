import { profileOf } from '../../machine/distribution/profile';
import type { Machine } from '../../world/machine';
import type { Element } from '../../world/xml';
import { element } from '../../xml/new';
import { ensurePath, updateAt } from '../../xml/tree';

const SET_ID = 'build-resource-defaults';

/** The cluster property defaults that the machine's Pacemaker build overrides. */
export function propertyDefaults(machine: Machine): ReadonlyMap<string, string> {
  return new Map(Object.entries(profileOf(machine).pacemaker.properties ?? {}));
}

/** Adds the resource defaults of the machine's Pacemaker build to a new CIB. */
export function withBuildDefaults(cib: Element, machine: Machine): Element {
  const { stickiness } = profileOf(machine).pacemaker;
  if (stickiness === undefined) return cib;
  const pair = element('nvpair', {
    id: 'build-resource-stickiness',
    name: 'resource-stickiness',
    value: String(stickiness),
  });
  const { root, path } = ensurePath(cib, ['configuration', 'rsc_defaults']);
  return updateAt(root, path, (section) => ({
    ...section,
    children: [element('meta_attributes', { id: SET_ID }, [pair])],
  }));
}
