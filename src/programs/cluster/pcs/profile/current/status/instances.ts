/** The resources of crm_mon's XML, as `pcs status query` sees them. */
import type { Element } from '../../../../../../world/xml';
import { childNamed } from '../../../../../../xml/walk';
import { idOf } from '../../../resource/find';

/** A resource, or one instance of a cloned or bundled resource. */
export interface Instance {
  readonly type: 'primitive' | 'group' | 'clone' | 'bundle';
  /** With the instance's number, if crm_mon gives one. */
  readonly id: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly nodes: readonly string[];
  /** A group's members, a clone's instances, or for each replica of a bundle its resource or else its container. */
  readonly children: readonly Instance[];
  /** Whether it is a bundle's container, which can't be queried. */
  readonly isImplicit?: true;
}

export const baseId = ({ id }: Instance): string => id.replace(/:\d+$/, '');

function instanceOf(element: Element): Instance {
  const { name, attributes } = element;
  const id = idOf(element);
  if (name === 'resource') {
    const nodes = element.children.filter((child) => child.name === 'node').map((node) => node.attributes.name ?? '');
    return { type: 'primitive', id, attributes, nodes, children: [] };
  }
  const type = name === 'group' || name === 'clone' ? name : 'bundle';
  const children = element.children.flatMap((child) =>
    type === 'bundle' ? replicaOf(element, child) : instanceOf(child),
  );
  return { type, id, attributes, nodes: children.flatMap(({ nodes }) => nodes), children };
}

/** A bundled resource counts as running on its container's node, not on the guest node. */
function replicaOf(bundle: Element, replica: Element): Instance[] {
  const [name, number] = [idOf(bundle), idOf(replica)];
  const parts = replica.children.map(instanceOf);
  const container = parts.find(({ id }) => id === `${name}-${bundle.attributes.type}-${number}`);
  if (!container) return [];
  const isOwn = ({ id }: Instance) => id === container.id || id === `${name}-${number}` || id.startsWith(`${name}-ip-`);
  const member = parts.find((part) => !isOwn(part));
  return [member ? { ...member, nodes: container.nodes } : { ...container, isImplicit: true }];
}

export function topResources(status: Element): Instance[] {
  return (childNamed(status, 'resources')?.children ?? []).map(instanceOf);
}

/** An instance and the resources around it, the nearest first. */
export interface Match {
  readonly instance: Instance;
  readonly parents: readonly Instance[];
}

/** All instances of a resource, or the one that an id such as `web:0` names. */
export function findInstances(among: readonly Instance[], id: string, parents: readonly Instance[] = []): Match[] {
  return among.flatMap((instance) => {
    if (!instance.isImplicit && (instance.id === id || baseId(instance) === id)) return [{ instance, parents }];
    return findInstances(instance.children, id, [instance, ...parents]);
  });
}
