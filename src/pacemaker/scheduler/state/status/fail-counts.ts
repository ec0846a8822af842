/** Fail counts, from the node attributes `fail-count-…` and `last-failure-…`. */

import type { FailCount } from '../../model/cluster';
import type { Node, Primitive, Resource } from '../../model/resource';
import { addScores, parseScore } from '../../model/score';
import { primitivesOf } from '../../model/tree';

type Tally = Omit<FailCount, 'count'>;

const NO_FAILURES: FailCount = { count: 0, recorded: 0, lastFailure: 0 };

/**
 * Matches a failure attribute: its kind, the resource id with and without instance number, and the operation, which old
 * releases omit.
 */
const ATTRIBUTE = /^(fail-count|last-failure)-(([^#:]+)(?::\d+)?)(?:#.+_\d+)?$/;

const sum = (a: Tally, b: Tally): Tally => ({
  recorded: addScores(a.recorded, b.recorded),
  lastFailure: Math.max(a.lastFailure, b.lastFailure),
});

/** A node's fail counts by resource id. A numbered instance's failures also count under the id without the number. */
function talliesOf({ attributes }: Node): Map<string, Tally> {
  const tallies = new Map<string, Tally>();
  for (const [name, value] of attributes) {
    const match = ATTRIBUTE.exec(name);
    if (!match) continue;
    const [, kind, numbered = '', bare = ''] = match;
    const share =
      kind === 'fail-count'
        ? { recorded: parseScore(value), lastFailure: 0 }
        : { recorded: 0, lastFailure: Number.parseInt(value, 10) || 0 };
    for (const id of new Set([numbered, bare])) tallies.set(id, sum(tallies.get(id) ?? NO_FAILURES, share));
  }
  return tallies;
}

/** Whether an operation with `on-fail=block` has failed on the node. Such a failure never expires. */
export function hasBlockingFailure({ operations, status }: Primitive, node: Node): boolean {
  const entries = status.histories.flatMap((history) => (history.node === node ? history.entries : []));
  return operations.some(
    (op) =>
      op.xml.attributes['on-fail'] === 'block' &&
      entries.some(
        ({ task, intervalMs, exit, expected }) => task === op.task && intervalMs === op.intervalMs && exit !== expected,
      ),
  );
}

export class FailCounts {
  readonly #byNode = new Map<Node, ReadonlyMap<string, Tally>>();

  /** `now` is in Unix seconds. */
  constructor(private readonly now: number) {}

  /** Reads a node's fail counts. Its transient attributes must already be loaded. */
  read(node: Node): void {
    const tallies = talliesOf(node);
    if (tallies.size > 0) this.#byNode.set(node, tallies);
  }

  /** The nodes that have failure attributes. */
  get nodes(): Node[] {
    return [...this.#byNode.keys()];
  }

  of(resource: Resource, node: Node): FailCount {
    const tally = this.#byNode.get(node)?.get(resource.unique ? resource.id : resource.baseId);
    if (!tally) return NO_FAILURES;
    const { failureTimeout } = resource;
    const hasExpired =
      failureTimeout > 0 &&
      tally.lastFailure > 0 &&
      this.now > tally.lastFailure + failureTimeout &&
      !primitivesOf(resource).some((each) => hasBlockingFailure(each, node));
    return { ...tally, count: hasExpired ? 0 : tally.recorded };
  }
}
