import { notSimulated } from '../kernel/support';
import { absentFenceAgent } from '../machine/packages/unsimulated/fence-agents';
import type { Machine } from '../world/machine';
import { unsimulatedAgent } from './facts/unsimulated-packages';
import { hasUnsimulatedFenceAgent } from './stonith/simulated';

interface AgentName {
  readonly standard: string;
  readonly provider?: string | null | undefined;
  readonly type: string;
}

/** For an agent that a tool can't find or describe: the message that it is real but not simulated. Undefined for a typo. */
export function absenceOf(machine: Machine, { standard, provider, type }: AgentName): string | undefined {
  if (standard === 'ocf') return (provider ?? 'heartbeat') === 'heartbeat' ? unsimulatedAgent(type) : undefined;
  if (standard !== 'stonith') return undefined;
  return hasUnsimulatedFenceAgent(machine, type) ? notSimulated(`the agent ${type}`) : absentFenceAgent(type);
}
