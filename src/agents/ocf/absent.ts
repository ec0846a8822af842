import { type AgentBehaviour, OCF } from '../../pacemaker/executor/agent';

const RUN_TIME = 50;

/** What the simulated database agents say when their server isn't installed. */
const MISSING: Readonly<Record<string, string>> = {
  mysql: "Setup problem: couldn't find command: /usr/bin/mysqld_safe",
  pgsql: "Setup problem: couldn't find command: /usr/bin/pg_ctl",
};

/**
 * A packaged agent that isn't simulated, or whose server isn't installed: nothing runs, and a start fails for good on
 * that node.
 */
export const absent: AgentBehaviour = {
  begin: () => RUN_TIME,
  finish({ action, resource }) {
    if (action === 'monitor' || action === 'status') return { rc: OCF.notRunning };
    if (action === 'stop' || action === 'demote') return { rc: OCF.ok };
    const reason = MISSING[resource.type] ?? `The ${resource.type} agent is not simulated`;
    return { rc: OCF.notInstalled, reason };
  },
};
