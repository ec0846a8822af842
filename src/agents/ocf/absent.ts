import { entryOf } from '../../kernel/records';
import { notSimulated } from '../../kernel/support';
import { noticeNotSimulated } from '../../machine/support-notice';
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
  finish({ world, machine, action, resource }) {
    const missing = entryOf(MISSING, resource.type);
    const explanation = missing ? { reason: missing } : {};
    if (action === 'monitor' || action === 'status') return { rc: OCF.notRunning, ...explanation };
    if (action === 'stop' || action === 'demote') return { rc: OCF.ok, ...explanation };
    if (missing) return { rc: OCF.notInstalled, reason: missing };
    noticeNotSimulated(world, machine.name, `the agent ${resource.type} of ${resource.id}`);
    return { rc: OCF.notInstalled, reason: notSimulated(`The ${resource.type} agent`) };
  },
};
