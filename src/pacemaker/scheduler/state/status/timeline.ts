/** One resource's histories on all nodes, used to reconstruct migrations. */

import type { Element } from '../../../../world/xml';
import { descendant } from '../../../../xml/walk';
import { Execution, Exit, type HistoryEntry } from '../../model/history';
import type { Node } from '../../model/resource';
import type { NodeList } from '../configuration/nodes';
import { childrenNamed } from '../reader';
import { isProbe, readEntries } from './operation-log';

export const recordedIn = (state: Element): Element[] =>
  childrenNamed(descendant(state, 'lrm', 'lrm_resources'), 'lrm_resource');

const MOVES = ['start', 'stop', 'migrate_to', 'migrate_from'];

const isMove = ({ task }: HistoryEntry): boolean => MOVES.includes(task);

export class Timeline {
  readonly #logs = new Map<Node | undefined, readonly HistoryEntry[]>();

  constructor(states: readonly Element[], nodes: NodeList, id: string) {
    for (const state of states) {
      const recorded = recordedIn(state).find(({ attributes }) => attributes.id === id);
      if (recorded) this.#logs.set(nodes.of(state), readEntries(recorded));
    }
  }

  on(node: Node): readonly HistoryEntry[] {
    return this.#logs.get(node) ?? [];
  }

  /** Whether any operation of the resource has finished on the node. */
  knows(node: Node): boolean {
    return this.on(node).some(({ execution }) => execution !== Execution.Pending);
  }

  hasMovedOn(node: Node, since: HistoryEntry): boolean {
    return this.#after(node, since).some(isMove);
  }

  /** Whether the resource was probed on the node after `since`, and every probe there found it stopped. */
  isFoundAbsent(node: Node, since: HistoryEntry): boolean {
    const probes = this.on(node).filter(isProbe);
    return this.#after(node, since).some(isProbe) && probes.every(({ exit }) => exit === Exit.NotRunning);
  }

  /** The node's entries after `since`: by call order if `since` is on the same node, otherwise by timestamp. */
  #after(node: Node, since: HistoryEntry): HistoryEntry[] {
    const log = this.on(node);
    const place = log.findIndex(({ xml }) => xml === since.xml);
    if (place >= 0) return log.slice(place + 1).filter(({ callId }) => callId !== since.callId);
    return log.filter(({ changedAt }) => changedAt !== null && changedAt > (since.changedAt ?? changedAt));
  }
}
