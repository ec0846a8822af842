import type { Line } from '../work/line';
import type { Replay } from '../work/replay';

const ACTIVITY = /^(resource|power|membership|quorum|ticket|guest|danger|pacemaker\.fenc)/;

/** The pauses in which the cluster did nothing: the student was reading. */
export function idlePauses(replay: Replay): Line[] {
  return replay.played.flatMap(({ line, after }, at) => {
    if (line.machine !== 'wait' || line.source.machine === 'wait') return [];

    const { sequence } = replay.before(at);
    return after.history.some(({ id, kind }) => id >= sequence && ACTIVITY.test(kind)) ? [] : line;
  });
}
