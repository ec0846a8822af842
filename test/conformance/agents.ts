import type { ConformanceResult } from './recording';
import { recordedFiles, replaySittings } from './steps';
import { namedWorld } from './worlds';

/** Replays the recordings of resource agents: all were made on one machine, one after the other. */
export function runAgentsConformance(data: string, options: { filter?: string } = {}): Promise<ConformanceResult> {
  const sitting = {
    files: recordedFiles(data),
    world: () => namedWorld('agents', 1),
    isTimed: true,
    env: { LANG: 'C.UTF-8' },
  };
  return replaySittings('agents', data, [sitting], options.filter);
}
