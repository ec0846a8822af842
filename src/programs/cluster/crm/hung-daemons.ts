/** A tool gets no answer from a daemon that is stopped, and waits for it. */

import { entryOf } from '../../../kernel/records';
import { isSuspended } from '../../../machine/process-records';
import type { Process } from '../../../shell/process';
import type { PacemakerDaemon } from '../../../world/pacemaker';
import type { World } from '../../../world/world';

/** The daemons that each tool asks. */
const SERVERS: Readonly<Record<string, readonly (PacemakerDaemon | 'pacemakerd')[]>> = {
  attrd_updater: ['attrd'],
  cibadmin: ['based'],
  crm_attribute: ['based'],
  crm_mon: ['pacemakerd', 'fenced', 'based'],
  crm_resource: ['based'],
  stonith_admin: ['fenced'],
};

/** pacemakerd replaces a stopped subdaemon well before this, but nothing replaces pacemakerd. */
const PATIENCE_MS = 120_000;

export async function awaitDaemons(process: Process, tool: string): Promise<void> {
  const isHung = ({ machines }: World) => {
    const machine = machines[process.machineName];
    const state = machine?.pacemaker;
    if (!state) return false;

    const pids = entryOf(SERVERS, tool)?.map((name) => (name === 'pacemakerd' ? state.pid : state.daemons[name]));
    return pids?.some((pid) => isSuspended(machine, pid));
  };

  if (isHung(process.world)) await process.until((world) => (isHung(world) ? undefined : true), PATIENCE_MS);
}
