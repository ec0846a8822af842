/** What fail counts lead to once the whole history is known: they are cleared, or they ban. */

import type { Node, Primitive } from '../../model/resource';
import { addScores } from '../../model/score';
import { answerableFor } from '../../model/tree';
import { definitionChange } from './digests';
import type { Ledger } from './ledger';

const ACTIVATING = ['start', 'monitor', 'promote', 'migrate_from'];

/** An active resource whose definition has changed gets a fresh start. */
function isRedefined(ledger: Ledger, resource: Primitive, node: Node): boolean {
  const { definitions } = ledger.configuration;
  const history = resource.status.histories.find((each) => each.node === node);
  if (!history || !resource.status.activeOn.includes(node) || resource.maintenance) return false;
  if (!node.online || node.unclean || node.standby || node.maintenance || node.shuttingDown) return false;
  return history.sinceStart.some(
    (entry) =>
      (entry.intervalMs > 0
        ? definitions.operation(resource, entry.task, entry.intervalMs, node).configured?.enabled
        : ACTIVATING.includes(entry.task)) &&
      !['none', 'private'].includes(definitionChange(definitions, resource, node, entry, ledger.sanitized)),
  );
}

/** A guest's machine also answers for the failures of what it holds. A bundle's container doesn't. */
function failuresOf({ failCounts }: Ledger, resource: Primitive, node: Node): number {
  const counted = resource.top.kind === 'bundle' ? [resource] : [resource, ...resource.contents];
  return counted.reduce((sum, each) => addScores(sum, failCounts.of(each, node).count), 0);
}

export function applyFailCounts(ledger: Ledger, nodes: readonly Node[]): void {
  const { reader, tree } = ledger.configuration;
  for (const node of nodes) {
    if (!ledger.failCounts.hasAny(node)) continue;
    const banned = new Set();
    for (const resource of tree.all) {
      if (resource.kind !== 'primitive') continue;
      const failures = failuresOf(ledger, resource, node);
      if (failures <= 0) continue;
      if (resource.top.orphan && node.online) ledger.demand('clear-failcount', resource, node, 'orphan');
      else if (isRedefined(ledger, resource, node))
        ledger.demand('clear-failcount', resource, node, 'parameters-changed');

      const { migrationThreshold: threshold, status } = resource;
      const isCleared = status.demands.some((each) => each.task === 'clear-failcount' && each.node === node);
      const culprit = answerableFor(resource);
      if (threshold === 0 || failures < threshold || isCleared || status.failureIgnored || banned.has(culprit))
        continue;
      banned.add(culprit);
      ledger.ban(culprit, node, 'migration-threshold');
      reader.findings.push({ kind: 'migration-threshold', resource: culprit, node, failures, threshold });
    }
  }
}
