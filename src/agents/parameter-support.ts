import { entryOf } from '../kernel/records';
import type { SupportTable } from '../kernel/support';
import { noticeSettings } from '../machine/support-notice';
import type { AgentBehaviour, AgentCall } from '../pacemaker/executor/agent';
import { releaseOf } from '../pacemaker/release/profile';
import type { World } from '../world/world';
import unsimulatedParameters from './facts/unsimulated-parameters.json';

const DECISIVE = `network_namespace lvs_support run_fsck testurl testconffile snapshot backingfile start_resources scsi_id
  additional_parameters tickle_dir max_slave_lag evict_outdated_slaves stop_outdates_secondary
  remove_master_score_if_peer_primary fail_promote_early_if_peer_primary connect_only_after_promote unfence_if_all_uptodate`;

/** The parameters of an agent, such as `ocf:heartbeat:IPaddr2`, that its simulation doesn't read. */
export function parameterTable(world: World, name: string): SupportTable {
  const lists = [entryOf<string>(unsimulatedParameters, name), releaseOf(world).agents?.unsimulated(name)];
  return { unsimulated: lists.join(' '), decisive: DECISIVE };
}

function noticeParameters(name: string, { world, machine, resource, parameters }: AgentCall): void {
  const table = parameterTable(world, name);
  noticeSettings(world, machine.name, table, Object.entries(parameters), `the parameters of ${resource.id}`);
}

/** Makes an agent report, when it starts a resource, the parameters that its simulation doesn't read. */
export function withParameterNotices(name: string, behaviour: AgentBehaviour): AgentBehaviour {
  return {
    ...behaviour,
    begin(call) {
      if (call.action === 'start') noticeParameters(name, call);
      return behaviour.begin(call);
    },
  };
}
