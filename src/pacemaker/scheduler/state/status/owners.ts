/** Which resource a recorded history belongs to. */

import type { Element } from '../../../../world/xml';
import type { Clone, Node, Primitive, Resource } from '../../model/resource';
import { cloneOf, primitivesOf } from '../../model/tree';
import { type Configuration, connect } from '../configuration';
import { isConnectionAgent } from '../configuration/resource-options';
import type { Draft } from '../reader';
import type { Ledger } from './ledger';

/** The node that an instance is taken for: where any member of it is active, or has an operation pending. */
function claim(instance: Resource): Node | undefined {
  if (instance.kind === 'primitive') return instance.status.activeOn[0] ?? instance.status.pending?.node;
  const claimant = instance.children.find(claim);
  return claimant && claim(claimant);
}

/**
 * The history doesn't number the instances of an anonymous clone. A node's history goes to the instance that is already
 * there, else to the first that is nowhere, else to a surplus one.
 */
function anonymousInstance(
  { tree, nodes }: Configuration,
  clone: Clone,
  baseId: string,
  node: Node,
): Primitive | undefined {
  const member = (instance: Resource | null | undefined) =>
    instance ? primitivesOf(instance).find((each) => each.baseId === baseId) : undefined;
  const present = clone.children.filter((instance) => claim(instance) === node).map(member);
  if (present.length > 0)
    return present.find((each) => each?.status.activeOn.length === 0) ?? member(tree.addInstance(clone, true));

  const vacant = member(clone.children.find((each) => !each.blocked && !claim(each)));
  // What needs no fencing may start elsewhere at once, and must not share its number with what the lost node has.
  // With an instance for every node there is no such elsewhere.
  const isLost = clone.cloneMax !== nodes.count && node.kind !== 'guest' && (!node.online || node.unclean);
  if (vacant && !(isLost && (vacant.requires === 'nothing' || vacant.requires === 'quorum'))) return vacant;
  return member(tree.addInstance(clone, true));
}

function orphanOf(ledger: Ledger, recorded: Element): Primitive {
  const { configuration } = ledger;
  const orphan = configuration.tree.addOrphan(recorded);
  if (configuration.options.stopOrphanResources) ledger.ban(orphan, null, 'orphan');
  if (isConnectionAgent(orphan.agent)) {
    connect(configuration, orphan);
    (orphan.remoteNode as Draft<Node>).shuttingDown = true;
  }
  return orphan;
}

/** What isn't configured becomes an orphan. */
export function ownerOf(ledger: Ledger, recorded: Element, node: Node): Primitive {
  const { tree } = ledger.configuration;
  const id = recorded.attributes.id ?? '';
  const baseId = id.includes(':') ? id.replace(/:\d+$/, '') : id;
  const first = tree.byBaseId.get(baseId)?.[0];
  const clone = first?.kind === 'primitive' && !first.unique ? cloneOf(first) : null;
  let owner = first?.id === id ? first : tree.byId.get(id);
  if (clone?.parent?.kind === 'bundle')
    owner = clone.parent.replicas.find(({ connection }) => connection?.remoteNode === node)?.instance ?? undefined;
  else if (clone) owner = undefined;
  if (clone) owner ??= anonymousInstance(ledger.configuration, clone, baseId, node);
  return owner?.kind === 'primitive' ? owner : orphanOf(ledger, recorded);
}
