/** Tells a scenario that fails for a weakness of which the student was warned from one that fails for another reason. */
import { attribute } from '../../../src/analysis/causes/attribution';
import { baselineOf } from '../../../src/analysis/stress/baseline';
import type { Regression } from '../../../src/analysis/stress/compare';
import type { Finding } from '../../../src/analysis/stress/finding';
import { runScenario } from '../../../src/analysis/stress/run';
import type { FaultKind } from '../../../src/analysis/stress/scenarios';
import type { World } from '../../../src/world/world';

const NETWORK_FAULTS: readonly FaultKind[] = ['isolate', 'split', 'link', 'uplink'];
/** What follows when a node can't reach its fence device. */
const UNFENCED: readonly Finding['kind'][] = ['not-fenced', 'not-recovered'];

/** The stress test knows no cause for these weaknesses, so their effects are recognised instead. */
const EFFECTS = new Map<string, (finding: Finding, faults: readonly FaultKind[]) => boolean>([
  [
    'fenceNetwork',
    ({ kind }, faults) => UNFENCED.includes(kind) && faults.some((each) => NETWORK_FAULTS.includes(each)),
  ],
  ['fence-race', ({ kind }) => kind === 'fence-race'],
  ['writeBack', ({ kind }) => kind === 'lost-writes'],
  ['asynchronous-replication', ({ kind }) => kind === 'lost-writes'],
]);

/** The diagnosis has another name for these weaknesses. */
const CAUSES = new Map([
  ['manual-start', 'not-enabled'],
  ['cluster-partly-enabled', 'not-enabled'],
]);

/** Whether each finding of a regression in `world` follows from one of the `weaknesses`, which are ids. */
export async function followsFrom(
  weaknesses: readonly string[],
  { result }: Regression,
  world: World,
): Promise<boolean> {
  if (weaknesses.length === 0 || !result?.findings.length) return false;

  const faults = result.faults.map(({ kind }) => kind);
  const isEffect = (finding: Finding) => weaknesses.some((id) => EFFECTS.get(id)?.(finding, faults));
  if (result.findings.every(isEffect)) return true;

  const baseline = await baselineOf(world);
  const explained = await runScenario(baseline, { id: result.id, faults: result.faults });
  const causes = await attribute(baseline, explained);
  const kinds = weaknesses.flatMap((id) => [id, CAUSES.get(id)]);
  return explained.findings.every(
    (finding, at) => isEffect(finding) || causes[at]?.some(({ kind }) => kinds.includes(kind)),
  );
}
