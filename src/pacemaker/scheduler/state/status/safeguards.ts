/** Reports missing quorum or missing fence devices, which are the first warnings that the scheduler logs. */

import type { Ledger } from './ledger';

const NO_DEVICE = [
  'Resource start-up disabled since no STONITH resources have been defined',
  'Either configure some or disable STONITH with the stonith-enabled option',
  'NOTE: Clusters with shared data need STONITH to ensure data integrity',
];

export function checkSafeguards({ configuration: { reader, options }, hasQuorum, hasFenceDevice }: Ledger): void {
  if (!hasQuorum && options.noQuorumPolicy !== 'ignore') reader.findings.push({ kind: 'no-quorum' });
  if (options.stonithEnabled && !hasFenceDevice)
    for (const message of NO_DEVICE) reader.reportProblem('error', 'unpack_resources', message);
}
