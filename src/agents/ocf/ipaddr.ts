import { type AgentBehaviour, OCF } from '../../pacemaker/executor/agent';
import { agentLog } from './agent-log';
import { ipaddr2 } from './ipaddr2';

/** ocf:heartbeat:IPaddr, the older agent. It finds its address on any interface, and gives no exit reasons. */
export const ipaddr: AgentBehaviour = {
  begin: ipaddr2.begin,
  finish(call) {
    const { action, machine, parameters } = call;
    if (action === 'monitor' || action === 'status') {
      const addresses = machine.network.nics.flatMap((nic) => nic.addresses);
      return { rc: addresses.some(({ address }) => address === parameters.ip) ? OCF.ok : OCF.notRunning };
    }

    if (!parameters.ip && action !== 'stop') {
      agentLog(call, 'ERROR', 'Required parameter OCF_RESKEY_ip is missing');
      return { rc: OCF.notConfigured };
    }

    const result = ipaddr2.finish(call);
    return 'rc' in result && result.reason ? { rc: OCF.error } : result;
  },
};
