import type { FailCount } from '../../model/cluster';
import type { Node, Resource } from '../../model/resource';
import { addScores, parseScore } from '../../model/score';

interface Recorded {
  count: number;
  last: number;
}

/** `fail-count-web:1#monitor_10000`; before Pacemaker 1.1.17 without the operation. */
const ATTRIBUTE = /^(fail-count|last-failure)-([^#:]+)(:\d+)?(#.+_\d+)?$/;

const NO_FAILURES: FailCount = { count: 0, recorded: 0, lastFailure: 0 };

/** The failures that node attributes record. */
export class FailCounts {
  readonly #byNode = new Map<Node, Map<string, Recorded>>();

  constructor(
    private readonly now: number,
    private readonly perOperation: boolean,
  ) {}

  /** Must not be asked before the node's transient attributes have been read. */
  of(resource: Resource, node: Node): FailCount {
    const found = this.#on(node).get(resource.unique ? resource.id : `${resource.baseId}:*`);
    if (!found) return NO_FAILURES;
    const { failureTimeout } = resource;
    const hasExpired =
      failureTimeout > 0 &&
      found.last > 0 &&
      this.now > found.last + failureTimeout &&
      !awaitsAdministrator(resource, node);
    return { count: hasExpired ? 0 : found.count, recorded: found.count, lastFailure: found.last };
  }

  hasAny(node: Node): boolean {
    return this.#on(node).size > 0;
  }

  #on(node: Node): Map<string, Recorded> {
    const known = this.#byNode.get(node);
    if (known) return known;
    const totals = new Map<string, Recorded>();
    for (const [name, value] of node.attributes) {
      const [, kind, id, instance = '', operation] = ATTRIBUTE.exec(name) ?? [];
      if (id === undefined || (operation !== undefined) !== this.perOperation) continue;
      // The instances of an anonymous clone answer for one another.
      for (const key of [id + instance, `${id}:*`]) {
        const total = totals.get(key) ?? { count: 0, last: 0 };
        if (kind === 'fail-count') total.count = addScores(total.count, parseScore(value));
        else total.last = Math.max(total.last, Number.parseInt(value, 10) || 0);
        totals.set(key, total);
      }
    }
    this.#byNode.set(node, totals);
    return totals;
  }
}

/** The failure of an operation with on-fail=block doesn't expire. */
export function awaitsAdministrator(resource: Resource, node: Node): boolean {
  if (resource.kind !== 'primitive') return false;
  const blocking = resource.operations.filter(({ xml }) => xml.attributes['on-fail'] === 'block');
  return resource.status.histories.some(
    (history) =>
      history.node === node &&
      history.entries.some(
        (entry) =>
          entry.exit !== entry.expected &&
          blocking.some(({ task, intervalMs }) => task === entry.task && intervalMs === entry.intervalMs),
      ),
  );
}
