import type { Millis } from '../../../world/time';
import type { WaitKind } from '../../mechanism-view';
import type { Timer } from '../../timer-view';

export type Tone = 'waiting' | 'right' | 'good' | 'bad' | 'off' | 'paused' | 'idle';

/**
 * The kinds of bars, and their colours. Where two overlap in a lane, the earlier is drawn. A kind of wait gets bars by
 * being listed here.
 */
export const BAR_TONES = {
  harm: 'bad',
  down: 'bad',
  reset: 'off',
  off: 'off',
  watchdog: 'waiting',
  crashed: 'off',
  paused: 'paused',
  reconnect: 'waiting',
  killed: 'paused',
  booting: 'idle',
  'fence-delay': 'waiting',
  'self-fence': 'right',
  msgwait: 'right',
  'fence-agent': 'right',
  qnetd: 'right',
  'last-man': 'right',
  token: 'waiting',
  consensus: 'waiting',
  qdevice: 'waiting',
  election: 'waiting',
  monitor: 'waiting',
  monitoring: 'waiting',
  dampen: 'waiting',
  lease: 'right',
  vrrp: 'waiting',
  iscsi: 'waiting',
  grace: 'waiting',
  inquorate: 'idle',
  serving: 'good',
  left: 'idle',
  outside: 'idle',
} as const satisfies Partial<Record<WaitKind | StateKind | 'msgwait' | 'reset', Tone>>;

type StateKind =
  | 'harm'
  | 'down'
  | 'off'
  | 'crashed'
  | 'paused'
  | 'reconnect'
  | 'killed'
  | 'left'
  | 'booting'
  | 'inquorate'
  | 'serving'
  | 'outside';

export type BarKind = keyof typeof BAR_TONES;

export interface Bar {
  readonly kind: BarKind;
  readonly from: Millis;
  readonly to: Millis;
  /** The timeout as it was set. It outlasts the bar if something ended the wait early. */
  readonly timeout?: Timer;
  /** The machine that serves or is fenced, the services that are down, or the kind of harm. */
  readonly subject?: string;
  /** It had not ended by the end of the run. */
  readonly isOpen?: boolean;
  /** Another bar hides a part of it, so it lasted longer than it is drawn. */
  readonly isPartial?: boolean;
}

export interface MachineBar extends Bar {
  readonly machine: string;
}

export interface Lane {
  /** Null for the service, as its clients see it. */
  readonly machine: string | null;
  /** In order. None overlaps another. */
  readonly bars: readonly Bar[];
}

/** The moment at which one machine's fencing stopped another. */
export interface Strike {
  readonly by: string;
  readonly target: string;
  readonly time: Millis;
}

/** A figure's cluster has settled for this long before its start. */
export const LEAD_MS = 5000;

/** A run from 0 on. Its bars may begin up to `LEAD_MS` earlier, to show what was under way. */
export interface RunLanes {
  readonly lanes: readonly Lane[];
  readonly strikes: readonly Strike[];
}
