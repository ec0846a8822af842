import type { HistoryEntry } from '../../../world/history';
import type { Millis } from '../../../world/time';
import type { Bar, MachineBar } from './lane-view';
import { layered } from './layers';
import { recordedBars } from './recorded';
import { stateBars } from './states';

interface LaneSources {
  readonly history: readonly HistoryEntry[];
  readonly end: Millis;
  /** The machines that have quorum at the end. */
  readonly quorate: readonly string[];
  /** The timers that the run's worlds have shown, and where services ran. */
  readonly bars: readonly MachineBar[];
}

/** One machine's lane, in a figure and in the timeline. */
export function machineBars(machine: string, { history, end, quorate, bars }: LaneSources): Bar[] {
  const own = history.filter((entry) => entry.machine === machine);

  return layered([
    ...bars.filter((bar) => bar.machine === machine),
    ...recordedBars(own, end),
    ...stateBars(own, history[0]?.time ?? 0, end, quorate.includes(machine)),
  ]);
}
