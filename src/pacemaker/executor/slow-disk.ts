import { schedule } from '../../kernel/events';
import { settleLoad } from '../../machine/load-average';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { hasPacemaker } from '../peers';
import { readyEvent } from './operation-event';

/** Lets the agents that waited for a slow disk go on at their usual pace. */
export function releaseAgents(world: World, machine: Machine): void {
  if (!hasPacemaker(machine) || machine.power === 'paused') return;

  for (const operation of machine.pacemaker.executor.running) {
    const { usualMs, startedAt, timeoutMs, callId, agentPid } = operation;
    if (usualMs === undefined || startedAt === null) continue;
    delete operation.usualMs;

    const process = agentPid === undefined ? undefined : machine.processes[agentPid];
    if (process?.state === 'D') {
      settleLoad(world, machine);
      process.state = 'S';
    }

    // An agent that is too slow by itself still times out.
    if (timeoutMs > 0 && usualMs > timeoutMs) continue;
    const { type, payload, key } = readyEvent(machine.name, callId);
    schedule(world, Math.max(0, startedAt + usualMs - world.now), type, payload, { key, machine: machine.name });
  }
}
