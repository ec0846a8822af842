/** Bans resources from nodes where their fail count has reached `migration-threshold`. */

import type { Node, Primitive } from '../../model/resource';
import { addScores } from '../../model/score';
import { banTargetOf } from '../../model/tree';
import { definitionChange } from './digests';
import type { Ledger } from './ledger';

/**
 * A resource's fail count, including that of the resources it contains. A bundle's container is exempt, because its
 * connection can fail on any node.
 */
function failuresOf({ failCounts }: Ledger, resource: Primitive, node: Node): number {
  const contents = resource.top.kind === 'bundle' ? [] : resource.contents;
  return [resource, ...contents].reduce((count, each) => addScores(count, failCounts.of(each, node).count), 0);
}

function isAboutToBeCleared({ configuration, sanitized }: Ledger, resource: Primitive, node: Node): boolean {
  const { demands, histories } = resource.status;
  if (demands.some((demand) => demand.task === 'clear-failcount' && demand.node === node)) return true;
  return histories.some(
    (history) =>
      history.node === node &&
      history.sinceStart.some((entry) =>
        ['restart', 'reloadable'].includes(
          definitionChange(configuration.definitions, resource, node, entry, sanitized),
        ),
      ),
  );
}

export function applyFailCounts(ledger: Ledger): void {
  const { tree, reader } = ledger.configuration;
  for (const node of ledger.failCounts.nodes.sort((a, b) => a.index - b.index))
    for (const primitive of tree.all) {
      const threshold = primitive.migrationThreshold;
      if (primitive.kind !== 'primitive' || primitive.orphan || primitive.status.failureIgnored || threshold === 0)
        continue;
      const failures = failuresOf(ledger, primitive, node);
      if (failures < threshold || isAboutToBeCleared(ledger, primitive, node)) continue;
      const resource = banTargetOf(primitive);
      ledger.ban(resource, node, 'migration-threshold');
      reader.findings.push({ kind: 'migration-threshold', resource, node, failures, threshold });
    }
}
