import type { Trials } from '../../../analysis/health/trials';
import type { Pause } from '../../../kernel/runtime';
import type { World } from '../../../world/world';
import { fenceCallsOf, fencingDiagram, type Probes } from './diagram';
import { fencingMessages } from './messages';
import { callKey, type Probe, probeCall } from './probe';
import { pathCause, pathRequirements } from './verdict';

export async function probesOf(world: World, pause?: Pause): Promise<Probes> {
  const probes = new Map<string, Probe | null>();
  for (const call of fenceCallsOf(world)) probes.set(callKey(call), await probeCall(world, call, pause));
  return probes;
}

/** The headline learns of a broken or unsafe path from the very diagram that would show it. */
export async function tryPaths(world: World, pause?: Pause): Promise<Pick<Trials, 'requirements' | 'cause'>> {
  const probes = await probesOf(world, pause);
  const diagram = fencingDiagram(world, fencingMessages.en, probes);
  const en = pathCause(diagram);
  const ko = en && pathCause(fencingDiagram(world, fencingMessages.ko, probes));

  return { requirements: pathRequirements(diagram), cause: en && ko ? { en, ko } : undefined };
}
