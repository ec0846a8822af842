/** Before Pacemaker 1.1.8, the instances of an anonymous clone were recorded under their numbers. Now they have none. */

import type { Cluster } from '../../../pacemaker/scheduler/model/cluster';
import type { History } from '../../../pacemaker/scheduler/model/resource';
import { Role } from '../../../pacemaker/scheduler/model/role';
import { cloneOf } from '../../../pacemaker/scheduler/model/tree';
import type { Element } from '../../../world/xml';
import { childNamed, copyElement, walk } from '../../../xml/walk';

/** A copy of the CIB in which each node has one history and one promotion score for such a clone, unless two instances run there. */
export function withoutInstanceNumbers(cluster: Cluster): Element {
  const cib = copyElement(cluster.cib);
  for (const state of childNamed(cib, 'status')?.children ?? []) {
    const histories = cluster.node(state.attributes.uname ?? '')?.histories ?? [];
    const anonymous = histories.filter(({ resource }) => cloneOf(resource)?.unique === false);
    for (const [base, own] of Map.groupBy(anonymous, ({ resource }) => resource.baseId)) {
      const active = own.filter(({ role }) => role > Role.Stopped);
      if (active.length > 1 || own.every(({ id }) => id === base)) continue;
      rename(state, base, active[0] ?? own.find(({ failure }) => failure) ?? own[0]);
    }
  }
  return cib;
}

function rename(state: Element, base: string, { id: kept }: History): void {
  const isOther = (name = '', prefix = '') => name !== prefix + kept && name.replace(/:\d+$/, '') === prefix + base;
  const hasScore = [...walk(state)].some(({ attributes }) => attributes.name === `master-${kept}`);
  for (const parent of walk(state)) {
    parent.children = parent.children.filter(
      ({ name, attributes }) =>
        !(name === 'lrm_resource' ? isOther(attributes.id) : hasScore && isOther(attributes.name, 'master-')),
    );
    const { attributes } = parent;
    if (attributes.name === `master-${kept}`) attributes.name = `master-${base}`;
    if (parent.name !== 'lrm_resource' || attributes.id !== kept) continue;
    attributes.id = base;
    for (const entry of parent.children)
      for (const key of ['id', 'operation_key'] as const)
        if (entry.attributes[key]?.startsWith(`${kept}_`))
          entry.attributes[key] = base + entry.attributes[key].slice(kept.length);
  }
}
