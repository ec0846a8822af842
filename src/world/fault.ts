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
  /** The current state of a flapping or lossy link. If absent, `verdict` applies. */
  now?: 'drop' | 'pass';
}
