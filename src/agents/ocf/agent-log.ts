import { logTo } from '../../machine/log';
import { strftime } from '../../machine/strftime';
import type { AgentCall } from '../../pacemaker/executor/agent';

const PRIORITIES = { INFO: 6, NOTICE: 5, WARNING: 4, ERROR: 3 } as const;

/**
 * A line as `ocf_log` writes it: `apache(website)[4711]: INFO: text` in the journal where the executor runs the agent, else
 * `May 08 09:00:00 INFO: text` on the error stream.
 */
export function agentLog(
  call: Pick<AgentCall, 'world' | 'machine' | 'resource' | 'log' | 'atTerminal'>,
  level: keyof typeof PRIORITIES,
  text: string,
): void {
  const { world, machine, resource } = call;
  if (call.log) {
    call.log(`${call.atTerminal ? '' : `${strftime('%b %d %T', world.epoch + world.now)} `}${level}: ${text}\n`);
    return;
  }
  logTo(world, machine, {
    identifier: `${resource.type}(${resource.id})`,
    pid: machine.nextPid++,
    priority: PRIORITIES[level],
    message: `${level}: ${text}`,
    unit: 'pacemaker.service',
  });
}

/** What an agent, or a tool that it runs, writes to the error stream: seen at once by hand, else gathered in `scratch.stderr`. */
export function agentPrints(call: AgentCall, text: string): void {
  if (call.log) call.log(text);
  else call.scratch.stderr = (call.scratch.stderr ?? '') + text;
}
