import { namesIn } from '../../kernel/support';
import { profileOf } from '../../machine/distribution/profile';
import { peekInode } from '../../machine/files';
import type { Machine } from '../../world/machine';
import { GLUE_PLUGINS } from './glue-plugins';

const SIMULATED =
  namesIn(`apc apc_snmp heuristics_ping idrac ilo3 ilo4 ilo5 imm ipmilan ipmilanplus kdump mpath sbd scsi
  tripplite_snmp vbox virsh vmware_rest vmware_soap watchdog xvm`).map((name) => `fence_${name}`);

/** Whether a packaged fence agent can have a device here. */
export const isSimulatedFenceAgent = (type: string): boolean => SIMULATED.includes(type);

/** Whether a machine has this agent from a package, but it can't fence. In a rehearsal, stand-ins play all agents. */
export function hasUnsimulatedFenceAgent(machine: Machine, type: string): boolean {
  if (machine.standIns) return false;
  if (GLUE_PLUGINS.includes(type)) return profileOf(machine).pacemaker.gluePlugins;

  const file = peekInode(machine, `/usr/sbin/${type}`);
  if (file?.kind !== 'file' || file.program === undefined) return false;
  return !isSimulatedFenceAgent(file.program);
}
