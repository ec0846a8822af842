import { childNamed } from '../../../../xml/walk';
import type { Node } from '../../model/resource';
import { Role } from '../../model/role';
import { isRemote } from '../../model/tree';
import { putInContainer } from '../configuration';
import type { NodeDraft } from '../configuration/nodes';
import { childrenNamed } from '../reader';
import type { Ledger } from './ledger';
import { observeCarriers, observeClusterNode, observeRemoteNode } from './presence';
import { replay } from './replay';
import { recordedIn, Timeline } from './timeline';

/** Without fencing, what a lost node was running is taken to have stopped. A remote node has to wait until the history of
 * other nodes has shown its connection to be up. */
function isReadable(node: Node, { shutdownLock, stonithEnabled }: Ledger['configuration']['options']): boolean {
  const { connection } = node;
  if (!isRemote(node)) return node.online || stonithEnabled || shutdownLock;
  if (!connection) return false;
  const isStarted = [connection, connection.container].every((each) => !each || each.status.role === Role.Started);
  return isStarted || (shutdownLock && node.kind === 'remote');
}

/** Reads the status section into the nodes and resources. */
export function readStatusSection(ledger: Ledger): void {
  const { configuration } = ledger;
  const { reader, options, nodes, tree } = configuration;
  const states = childrenNamed(childNamed(reader.cib, 'status'), 'node_state');

  if (options.stonithEnabled && options.startupFencing)
    for (const node of nodes.sorted())
      if (node.kind === 'cluster' || (node.kind === 'remote' && node.connection)) node.unclean = { kind: 'never-seen' };
  for (const state of states) {
    const node = nodes.of(state);
    if (!node) {
      const message = `Ignoring recorded node state for '${state.attributes.uname}' because it is no longer in the configuration`;
      if (state.attributes.uname !== undefined) reader.complain('warning', 'unpack_node_state', message);
    } else if (!isRemote(node)) observeClusterNode(ledger, node, state);
    else if (node.kind === 'remote') node.fenced = Number(state.attributes.node_fenced) > 0;
  }

  const timelineOf = (id: string) => new Timeline(states, nodes, id);
  const done = new Set<Node>();
  /** Reads the nodes that are ready, and says whether there were any. */
  const readRound = (isReady: (node: NodeDraft) => boolean): boolean => {
    const before = done.size;
    for (const state of states) {
      const node = nodes.of(state);
      if (!node || done.has(node) || !isReady(node)) continue;
      done.add(node);
      if (isRemote(node)) observeRemoteNode(ledger, node, state);
      const recorded = recordedIn(state);
      for (const xml of recorded) replay(ledger, xml, node, timelineOf);
      for (const { attributes } of recorded) {
        const orphan = attributes.container === undefined ? undefined : tree.byId.get(attributes.id ?? '');
        if (orphan?.kind === 'primitive' && orphan.orphan && !orphan.container)
          putInContainer(configuration, orphan, attributes.container);
      }
    }
    return done.size > before;
  };
  while (readRound((node) => isReadable(node, options)));
  if (options.stonithEnabled) readRound(() => true);
  for (const node of nodes.sorted()) if (isRemote(node) && !done.has(node)) observeCarriers(node);
}
