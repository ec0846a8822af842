import { BAR_TONES, type Bar, type Lane, type RunLanes } from '../../../views/account/lanes/lane-view';
import type { Millis } from '../../../world/time';
import { barName, barText, lengthText } from '../lanes/bar-text';
import type { LaneMessages } from '../lanes/messages';
import type { FigureMessages } from './messages';

/** Runs differ by this much just because a fault strikes at another point of a round. */
const SAME_MS = 300;

/** What is kept of the previous setting: the bars by which it differs most plainly from the present one. */
export interface Ghost {
  readonly kind: 'service' | 'pause' | 'timeouts';
  readonly bars: readonly Bar[];
}

export const totalOf = (bars: readonly Bar[]): Millis => bars.reduce((total, { from, to }) => total + to - from, 0);

/** A lane's first timeouts, one after the other and each at its full length. */
function firstTimeouts({ bars }: Lane): Bar[] {
  const chain: Bar[] = [];

  for (const { timeout, ...bar } of bars) {
    const last = chain.at(-1);
    if (timeout && bar.to > 0 && (!last || Math.abs(timeout.since - last.to) < SAME_MS))
      chain.push({ ...bar, from: timeout.since, to: timeout.until, isOpen: false });
  }

  return chain;
}

/** A pause that fencing has cut short would read as a shorter setting. */
const wholePauses = ({ bars }: Lane): Bar[] =>
  bars.filter(({ kind }, at) => kind === 'paused' && bars[at + 1]?.kind !== 'off');

/** In the order of their interest to the reader. The service's lane is the last, so a ghost below it is read as its own. */
function candidatesOf({ lanes }: RunLanes, names: readonly (string | null)[]): Ghost[] {
  const named = (name: string | null) => lanes.find(({ machine }) => machine === name) ?? { machine: name, bars: [] };
  const machines = names.filter((name) => name !== null).map(named);
  const troubles = named(null).bars.filter(({ kind, to }) => BAR_TONES[kind] === 'bad' && to > 0);
  if (names.includes(null)) return [{ kind: 'service', bars: troubles }];

  return [
    ...machines.map((lane): Ghost => ({ kind: 'pause', bars: wholePauses(lane) })),
    ...machines.map((lane): Ghost => ({ kind: 'timeouts', bars: firstTimeouts(lane) })),
  ];
}

export function ghostOf(previous: RunLanes, present: RunLanes): Ghost | undefined {
  const names = previous.lanes.map(({ machine }) => machine);
  const now = candidatesOf(present, names);
  const before = candidatesOf(previous, names);

  // Other timeouts than those in the lanes would be compared with nothing.
  const isTelling = ({ kind, bars: [first] }: Ghost, at: number) =>
    kind === 'service' || (first !== undefined && first.kind === now[at]?.bars[0]?.kind);
  const differs = ({ bars }: Ghost, at: number) => Math.abs(totalOf(bars) - totalOf(now[at]?.bars ?? [])) > SAME_MS;

  return before.find((ghost, at) => isTelling(ghost, at) && differs(ghost, at)) ?? before.find(isTelling);
}

export function ghostText({ kind, bars }: Ghost, t: FigureMessages, names: LaneMessages): string {
  const [first] = bars;
  const harm = bars.find((bar) => bar.kind === 'harm');
  if (!first) return t.before(t.noOutage);
  if (harm) return t.before(barName(harm, names));
  if (kind === 'pause') return t.before(barText(first, names));
  if (bars.some(({ isOpen }) => isOpen)) return t.before(t.stayedDown);

  const name = kind === 'timeouts' && bars.length > 1 ? t.timeouts : barName(first, names);
  // Rounded like the bars beside it, so that equal lengths read the same.
  return t.before(names.timed(name, lengthText(totalOf(bars), names, kind === 'timeouts')));
}
