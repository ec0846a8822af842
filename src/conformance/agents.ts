import { startWorld } from '../lab/worlds/worlds';
import type { ConformanceOptions, ConformanceResult } from './recording';
import { recordedFiles, replaySessions } from './steps';

/** Replays the recordings of resource agents: all were made on one machine, one after the other. */
export function runAgentsConformance(data: string, options: ConformanceOptions = {}): Promise<ConformanceResult> {
  const session = {
    files: recordedFiles(data),
    world: () => startWorld('agents', 1),
    isTimed: true,
    env: { LANG: 'C.UTF-8' },
  };
  return replaySessions('agents', data, [session], options);
}
