/** What is recorded of a resource on all nodes, for questions that one node's history cannot answer. */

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

  /** Whether any operation has come to an end there. */
  knows(node: Node): boolean {
    return this.on(node).some(({ execution }) => execution !== Execution.Pending);
  }

  hasMovedOn(node: Node, since: HistoryEntry): boolean {
    return this.#after(node, since).some(isMove);
  }

  /** A newer probe has not found it, and none has said otherwise. */
  isFoundAbsent(node: Node, since: HistoryEntry): boolean {
    const probes = this.on(node).filter(isProbe);
    return this.#after(node, since).some(isProbe) && probes.every(({ exit }) => exit === Exit.NotRunning);
  }

  /** Call ids order what has happened on one node. Between nodes there is only the clock. */
  #after(node: Node, since: HistoryEntry): HistoryEntry[] {
    const log = this.on(node);
    const place = log.findIndex(({ xml }) => xml === since.xml);
    if (place >= 0) return log.slice(place + 1).filter(({ callId }) => callId !== since.callId);
    return log.filter(({ changedAt }) => changedAt !== null && changedAt > (since.changedAt ?? changedAt));
  }
}
