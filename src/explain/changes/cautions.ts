import { type Caution, cautionsOf, type Occasion } from '../../lab/effects/cautions';
import type { World } from '../../world/world';
import type { PlayedLine, Replay } from '../work/replay';
import { isActive } from './origins';

export function cautionsByLine(replay: Replay, end: World, kind: Occasion['kind']): Map<PlayedLine, Caution[]> {
  const active = replay.played.filter(isActive);

  return new Map(
    active.map((played, at) => {
      const { line, started, after } = played;
      const step = { machine: line.machine, before: started, after, settled: active[at + 1]?.started ?? end };
      return [played, cautionsOf(step, { kind, end })];
    }),
  );
}
