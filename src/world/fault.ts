/**
 * A fault of the network: what it matches is looked at in order, and the first one whose verdict isn't `pass` wins.
 * `from` and `to` are machine names; null matches every machine.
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
  /** Packets that are lost at random, in per cent; absent: none. */
  readonly lossPercent?: number;
  /** It comes and goes: so long it is there, and so long it isn't. */
  readonly flaps?: { readonly downMs: number; readonly upMs: number };
  /** What happens to all packets at this moment, where that changes by itself; absent: the verdict. */
  now?: 'drop' | 'pass';
}
