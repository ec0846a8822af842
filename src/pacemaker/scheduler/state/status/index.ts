/**
 * Reads the status section: cluster nodes first, then each remote or guest node once its connection's state is known.
 */

import type { Element } from '../../../../world/xml';
import { childNamed } from '../../../../xml/walk';
import type { Primitive } from '../../model/resource';
import { isRemote } from '../../model/tree';
import { putInContainer } from '../configuration';
import type { NodeDraft } from '../configuration/nodes';
import { childrenNamed } from '../reader';
import { readHistory } from './histories';
import type { Ledger } from './ledger';
import { observeClusterNode, observeRemoteNode, readConnectionState } from './presence';
import { recordedIn, Timeline } from './timeline';

export function readStatusSection(ledger: Ledger): void {
  const { reader, nodes, options, tree } = ledger.configuration;
  const states = childrenNamed(childNamed(reader.cib, 'status'), 'node_state');
  const timelineOf = (id: string) => new Timeline(states, nodes, id);
  const holdsLock = (xml: Element) => options.shutdownLock && xml.attributes['shutdown-lock'] !== undefined;
  const unread = new Set(states);

  /**
   * Reads the unread node states that match `isDue`, and returns how many there were. An orphaned connection may add a
   * node.
   */
  function read(isDue: (node: NodeDraft) => boolean): number {
    const due: { node: NodeDraft; state: Element }[] = [];
    for (const state of unread) {
      const node = nodes.of(state);
      if (node && isDue(node)) due.push({ node, state });
    }
    for (const { node, state } of due) {
      unread.delete(state);
      (isRemote(node) ? observeRemoteNode : observeClusterNode)(ledger, node, state);
      ledger.failCounts.read(node);
    }
    for (const { node, state } of due) {
      const isBelieved = node.online || options.stonithEnabled || isRemote(node);
      readHistories(node, isBelieved ? recordedIn(state) : recordedIn(state).filter(holdsLock));
    }
    return due.length;
  }

  function readHistories(node: NodeDraft, recorded: readonly Element[]): void {
    for (const xml of recorded) readHistory(ledger, xml, node, timelineOf);
    // An orphan's container is known only from its history.
    for (const { attributes } of recorded) {
      const resource = attributes.container === undefined ? undefined : tree.byId.get(attributes.id ?? '');
      if (resource?.kind === 'primitive' && resource.orphan && !resource.container)
        putInContainer(ledger.configuration, resource, attributes.container);
    }
  }

  // Read `node_fenced` early, because a connection's history depends on it and is read before its node's state.
  for (const state of states) {
    const node = nodes.of(state);
    if (node) node.fenced = Number(state.attributes.node_fenced) > 0;
  }
  read((node) => !isRemote(node));
  while (read(({ connection }) => connection !== null && isConnectionActive(connection)) > 0);
  // Without fencing, the history of a remote node with no active connection is ignored.
  if (options.stonithEnabled) read(() => true);
  for (const node of nodes.all) {
    if (!node.unseen || node.unclean) continue;
    const couldRunResources = node.kind === 'cluster' || (node.kind === 'remote' && node.connection !== null);
    if (couldRunResources && options.stonithEnabled && options.startupFencing) node.unclean = { kind: 'never-seen' };
    else readConnectionState(node);
  }
}

const isConnectionActive = ({ status, container }: Primitive): boolean =>
  status.activeOn.length > 0 && container?.status.activeOn.length !== 0;
