import type { Millis } from '../../../world/time';
import type { WaitKind, WaitView } from '../../mechanism-view';
import { BAR_TONES, type BarKind, type MachineBar } from './lane-view';

/** A wait, or something else that is known from one moment to the next. */
export interface LaneTimer extends Omit<WaitView, 'kind'> {
  readonly kind: WaitKind | BarKind;
}

/** The timers that were running from one moment until the next sample. */
export interface WaitSample {
  readonly now: Millis;
  readonly waits: readonly LaneTimer[];
}

/** These end when their work is done. Their timer is only a limit, which is rarely reached. */
const LIMITS: readonly LaneTimer['kind'][] = ['reset', 'fence-agent', 'qdevice', 'election', 'monitoring'];

/** These are known only to have begun after their cause, so their lengths are not those of their settings. */
const UNTIMED: readonly LaneTimer['kind'][] = ['vrrp', 'grace'];

const isDrawn = (wait: LaneTimer): wait is LaneTimer & { kind: BarKind } => Object.hasOwn(BAR_TONES, wait.kind);

const keyOf = ({ machine, kind, subject, since }: LaneTimer) => `${machine} ${kind} ${subject} ${since}`;

/** A bar for each timer of a run, for as long as it ran. The samples are in order, and the last is the run's end. */
export function timerBars(samples: readonly WaitSample[]): MachineBar[] {
  const bars = new Map<string, MachineBar>();

  for (const [at, { now, waits }] of samples.entries()) {
    const next = samples[at + 1];

    for (const wait of waits.filter(isDrawn)) {
      const { machine, kind, subject, since, until } = wait;
      const to = Math.min(until, next?.now ?? now);
      const timeout = LIMITS.includes(kind) || UNTIMED.includes(kind) ? undefined : { since, until };
      bars.set(keyOf(wait), { machine, kind, subject, from: since, to, timeout, isOpen: !next });
    }
  }

  return [...bars.values()];
}
