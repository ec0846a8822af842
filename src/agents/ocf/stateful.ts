import { setAttribute } from '../../pacemaker/attributes/attributes';
import { type AgentBehaviour, type AgentCall, type AgentResult, OCF } from '../../pacemaker/executor/agent';
import { roleWords } from '../files/scripts';
import { readState, removeState, writeState } from './state-file';

const RUN_TIME = 50;
/** Promotion scores that the agent sets as it goes. */
const UNPROMOTED_SCORE = '5';
const PROMOTED_SCORE = '10';

function statePath(call: AgentCall): string {
  return call.parameters.state || `/run/Stateful-${call.resource.id}.state`;
}

function become(call: AgentCall, role: 'promoted' | 'unpromoted'): AgentResult {
  // The real agent ignores a failed write, so only the next monitor fails.
  writeState(call, statePath(call), `${roleWords(call.resource.provider)[role]}\n`);
  prefer(call, role === 'promoted' ? PROMOTED_SCORE : UNPROMOTED_SCORE);
  return { rc: OCF.ok };
}

/** What `crm_attribute --promotion` does: the score under which this instance would like to be promoted. */
function prefer(call: AgentCall, score: string | null): void {
  const { pacemaker } = call.machine;
  if (!pacemaker) return;
  setAttribute(call.world, call.machine.name, pacemaker.nodeName, `master-${call.resource.id}`, score);
}

function status(call: AgentCall): number {
  const role = readState(call, statePath(call))?.trim();
  if (role === undefined) return OCF.notRunning;
  const { promoted, unpromoted } = roleWords(call.resource.provider);
  if (role === promoted) return OCF.promoted;
  return role === unpromoted ? OCF.ok : OCF.error;
}

/** ocf:pacemaker:Stateful: a promotable file. */
export const stateful: AgentBehaviour = {
  begin: () => RUN_TIME,
  finish(call) {
    const rc = status(call);
    switch (call.action) {
      case 'start':
        return rc === OCF.promoted ? { rc } : become(call, 'unpromoted');
      case 'demote':
        return rc === OCF.notRunning ? { rc } : become(call, 'unpromoted');
      case 'promote':
        return rc === OCF.notRunning ? { rc } : become(call, 'promoted');
      case 'stop':
        // The real agent refuses while it is promoted, but a forced stop is how the stress test kills it.
        prefer(call, null);
        removeState(call, statePath(call));
        return { rc: OCF.ok };
      case 'monitor':
      case 'status':
        return { rc };
      case 'notify':
      case 'reload-agent':
      case 'validate-all':
        return { rc: OCF.ok };
      default:
        return { rc: OCF.unimplemented };
    }
  },
};
