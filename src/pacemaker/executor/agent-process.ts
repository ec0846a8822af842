/** The process of a packaged OCF agent, which is played in code but can be seen and killed like a script. */

import { checkLoadLater, settleLoad } from '../../machine/load-average';
import { addProcess } from '../../machine/systemd/processes';
import type { RunningOperation } from '../../world/pacemaker';
import type { World } from '../../world/world';
import type { PacemakerMachine } from '../peers';
import { type AgentResult, OCF } from './agent';
import { STATUS } from './history';

/** Nobody catches a quicker agent, and a process for each would slow every trial down. */
const SHORTEST_VISIBLE_RUN_MS = 4000;

export function addAgentProcess(
  world: World,
  machine: PacemakerMachine,
  operation: RunningOperation,
  ms: number,
): void {
  const { class: standard, provider, type } = operation.primitive;
  const { diskDelayMs = 0 } = machine;
  // A connection to a remote node is the controller's own work.
  if (standard !== 'ocf' || type === 'remote' || machine.pacemaker.remote) return;
  if (ms + diskDelayMs < SHORTEST_VISIBLE_RUN_MS) return;

  operation.agentPid = addProcess(world, machine, {
    command: `/bin/sh /usr/lib/ocf/resource.d/${provider}/${type} ${operation.operation}`,
    unit: 'pacemaker.service',
    ppid: machine.pacemaker.daemons.execd,
  });

  const record = machine.processes[operation.agentPid];
  if (!record || diskDelayMs === 0) return;
  settleLoad(world, machine);
  record.state = 'D';
  checkLoadLater(world, machine);
}

export function removeAgentProcess(world: World, machine: PacemakerMachine, { agentPid }: RunningOperation): void {
  if (agentPid === undefined) return;

  if (machine.processes[agentPid]?.state === 'D') settleLoad(world, machine);
  delete machine.processes[agentPid];
}

/** Undefined unless the agent's process was killed. */
export function interruption(machine: PacemakerMachine, { agentPid }: RunningOperation): AgentResult | undefined {
  if (agentPid === undefined || machine.processes[agentPid]) return undefined;
  return { rc: OCF.error, status: STATUS.error, reason: 'Resource agent interrupted by Killed signal', output: '' };
}
