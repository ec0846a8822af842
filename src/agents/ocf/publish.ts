import { setAttribute, setDampening } from '../../pacemaker/attributes/attributes';
import type { AgentCall } from '../../pacemaker/executor/agent';
import { hasPacemaker } from '../../pacemaker/peers';
import { parseMilliseconds } from '../../pacemaker/scheduler/values/interval';

/** Sets a transient attribute of the agent's node, and its dampening if one is given. Null removes the attribute. */
export function publish({ world, machine }: AgentCall, name: string, value: string | null, dampening?: string): void {
  if (!hasPacemaker(machine)) return;
  const delayMs = parseMilliseconds(dampening) ?? undefined;
  setAttribute(world, machine.name, machine.pacemaker.nodeName, name, value, { delayMs });
  if (delayMs !== undefined) setDampening(world, machine, name, delayMs);
}
