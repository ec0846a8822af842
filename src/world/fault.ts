import type { Millis } from './time';

/**
 * A network fault. Faults are matched in order, and the first whose verdict isn't `pass` applies. `from` and `to` are
 * machine names; null matches any machine.
 */
export interface LinkFault {
  readonly id: string;
  readonly network: string | null;
  readonly from: string | null;
  readonly to: string | null;
  /** `drop` loses the packet, `delay` adds `delayMs` of latency. */
  readonly verdict: 'drop' | 'delay';
  readonly delayMs: number;
  /** A fault works one way unless this is set. */
  readonly bothWays: boolean;
  /** When the fault was injected. Absent in work from before 0.13.0. */
  readonly since?: Millis;
  /** Random packet loss in percent. */
  readonly lossPercent?: number;
  /** For a flapping link: how long it is down and how long it is up. */
  readonly flaps?: { readonly downMs: number; readonly upMs: number };
  /** The current state of a flapping link, or `drop` while TCP stalls on a lossy one. If absent, `verdict` applies. */
  now?: 'drop' | 'pass';
}

/** What faults do to the packets of a way that still carries some. A loss is a share below 1. */
export interface Weakness {
  readonly lossThere: number;
  readonly lossBack: number;
  readonly delayThereMs: number;
  readonly delayBackMs: number;
}
