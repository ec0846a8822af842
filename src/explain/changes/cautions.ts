import { type Caution, cautionsOf } from '../../lab/effects/cautions';
import type { World } from '../../world/world';
import type { PlayedLine, Replay } from '../work/replay';
import { isActive } from './origins';

/** `standing` leaves out what is no longer true at the end. */
export function cautionsByLine(replay: Replay, end: World, which: 'all' | 'standing'): Map<PlayedLine, Caution[]> {
  const active = replay.played.filter(isActive);

  return new Map(
    active.map((played, at) => {
      const { line, started, after } = played;
      const step = { machine: line.machine, before: started, after, settled: active[at + 1]?.started ?? end };
      return [played, cautionsOf(step, which === 'standing' ? end : undefined)];
    }),
  );
}
