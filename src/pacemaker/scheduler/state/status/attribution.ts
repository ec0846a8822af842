/** Finds the primitive that an `lrm_resource` belongs to. */

import type { Element } from '../../../../world/xml';
import type { Clone, Group, Node, Primitive, Resource } from '../../model/resource';
import { cloneOf, primitivesOf } from '../../model/tree';
import { connect } from '../configuration';
import { isConnectionAgent } from '../configuration/resource-options';
import type { Ledger } from './ledger';

const isActive = ({ status }: Primitive): boolean => status.activeOn.length > 0;

/** The node of an instance, or of its first active member if it is a group. */
const placeOf = (instance: Primitive | Group): Node | undefined =>
  (instance.kind === 'group' ? instance.children.find(isActive) : instance)?.status.activeOn[0];

/**
 * Picks the anonymous clone instance for a history. Instances are interchangeable, so they are allocated in the order
 * in which histories are read.
 */
function instanceFor({ configuration: { tree, nodes } }: Ledger, clone: Clone, baseId: string, node: Node) {
  const memberOf = (instance: Resource | null | undefined) =>
    instance?.kind === 'primitive'
      ? instance
      : (instance as Group | null)?.children.find((member) => member.baseId === baseId);
  const present = clone.children.filter((instance) => placeOf(instance) === node);
  const lacksMember = (instance: Resource) => !memberOf(instance)?.status.activeOn.includes(node);
  const isFree = (instance: Primitive | Group) =>
    !placeOf(instance) &&
    primitivesOf(instance).every(({ status, blocked }) => !blocked && (status.pending?.node ?? node) === node);

  const needsFencing = ['fencing', 'unfencing'].includes(memberOf(clone.children[0])?.requires ?? '');
  const isLost = (!node.online || node.unclean !== null) && node.kind !== 'guest';
  const isSurplus = present.length > 0 || (isLost && !needsFencing && clone.cloneMax !== nodes.count);
  const vacant = isSurplus ? undefined : clone.children.find(isFree);
  return memberOf(present.find(lacksMember) ?? vacant ?? tree.addInstance(clone, true));
}

function configuredFor(ledger: Ledger, id: string, node: Node): Resource | undefined {
  const { tree } = ledger.configuration;
  const named = tree.byId.get(id);
  if (named?.unique) return named;
  const namesake = named ?? (tree.byBaseId.get(id) ?? tree.byBaseId.get(id.replace(/:\d+$/, '')))?.[0];
  if (namesake?.kind !== 'primitive') return named;
  const clone = cloneOf(namesake);
  if (!clone || clone.unique) return named;
  if (clone.top.kind !== 'bundle') return instanceFor(ledger, clone, namesake.baseId, node);
  return (
    clone.top.replicas.find(({ connection }) => connection?.remoteNode === node)?.instance ?? named ?? clone.children[0]
  );
}

function addOrphan(ledger: Ledger, recorded: Element): Primitive {
  const { configuration } = ledger;
  const orphan = configuration.tree.addOrphan(recorded);
  if (isConnectionAgent(orphan.agent)) {
    connect(configuration, orphan);
    configuration.nodes.remote(orphan.id).shuttingDown = true;
  }
  if (configuration.options.stopOrphanResources) ledger.ban(orphan, null, 'orphan');
  return orphan;
}

/**
 * Finds the primitive for a history, or creates an orphan. A history whose id now belongs to a group, clone or bundle
 * is an orphan too.
 */
export function subjectOf(ledger: Ledger, recorded: Element, node: Node): Primitive {
  const id = recorded.attributes.id ?? '';
  const resource = configuredFor(ledger, id, node);
  if (resource?.kind === 'primitive') return resource;
  const namesakes = resource ? ledger.configuration.tree.byBaseId.get(id) : undefined;
  return namesakes?.find((each) => each.kind === 'primitive') ?? addOrphan(ledger, recorded);
}
