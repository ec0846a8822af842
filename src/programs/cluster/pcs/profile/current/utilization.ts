import type { Element } from '../../../../../world/xml';
import type { Pcs } from '../../context';
import { clusterProperty } from '../../property';
import { quoteList } from '../../reports';

const STRATEGIES = ['balanced', 'minimal', 'utilization'];

/** The scheduler ignores utilization under the default placement strategy. */
export function warnOfPlacement(pcs: Pcs, cib: Element): void {
  if (STRATEGIES.includes(clusterProperty(cib, 'placement-strategy') ?? '')) return;
  pcs.warn(
    `Utilization attributes configuration has no effect until cluster property option 'placement-strategy' is set to one of the values: ${quoteList(STRATEGIES)}`,
  );
}
