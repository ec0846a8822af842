import { type AgentBehaviour, OCF } from '../pacemaker/executor/agent';
import { STATUS } from '../pacemaker/executor/history';

/** An agent whose file exists but has no execute permission. Every action fails, including the probe and the stop. */
export const unexecutable: AgentBehaviour = {
  begin: () => 1,
  finish: () => ({ rc: OCF.insufficientPrivileges, status: STATUS.error, reason: 'Permission denied', output: '' }),
};
