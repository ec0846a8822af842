import type { OrderAttempt, OrderLoss } from '../../world/orders';
import type { OrderFailure } from '../../world/shop';
import type { Millis } from '../../world/time';

/** The orders of one service: what the clients were told, and what each copy of the data holds now. */
export interface OrdersView {
  /** `lab`: the orders are a lab's own, and no customers write. */
  readonly customers: 'running' | 'stopped' | 'lab';
  /** Present if the lab's customers use a shop over HTTP. */
  readonly shop?: ShopView;
  /** The customers have paused, because too many orders are not known to be on every copy. */
  readonly isBacklogFull?: boolean;
  /** The directory, or `database.table`. */
  readonly place: string;
  /** A command that lists the orders on a node that runs the service. */
  readonly command: string;
  readonly copies: readonly CopyView[];
  /** Oldest first. Archived orders and refused attempts are only counted. */
  readonly orders: readonly OrderView[];
  /** The latest attempts, oldest first. */
  readonly attempts: readonly AttemptView[];
  readonly costs: CostsView;
}

/** What the customers of a lab's shop find there now. */
export interface ShopView {
  readonly address: string;
  /** The machines that take orders. */
  readonly servers: readonly string[];
  /** Why some or all customers are turned away. */
  readonly failure?: OrderFailure;
  /** How many confirmed orders its list has lacked, and on which machines. */
  readonly missed: number;
  readonly missedOn: readonly string[];
}

/** One copy of the data: a side of a DRBD mirror, a shared disk, or a database server's own directory. */
export interface CopyView {
  readonly id: string;
  readonly kind: 'mirror' | 'shared' | 'local';
  /** The machine that has or serves the disk. */
  readonly machine: string;
  /** Why no command could read it now. Its contents are then unknown, and its lists are empty. */
  readonly unreadable?: 'off' | 'syncing' | 'damaged' | 'missing';
  /** The ids of the orders on the disk, oldest first. */
  readonly written: readonly string[];
  /** What lies on it while its machine is off. No order's state counts on this. */
  readonly dormant?: readonly string[];
  /** The machines that have it mounted. `cached`: orders that one has in memory, but the disk lacks. */
  readonly users: readonly { readonly machine: string; readonly cached: readonly string[] }[];
}

/**
 * - `waiting`: its client has no answer yet.
 * - `unconfirmed`: its client gave up. It is never counted as lost.
 * - `safe`: confirmed, and on every readable copy.
 * - `at-risk`: confirmed, but a readable copy lacks it, or it is only cached.
 * - `lost`: confirmed, and on no copy.
 * - `unknown`: confirmed, and on no readable copy, but one that can't be read may have it.
 */
export type OrderState = 'waiting' | 'unconfirmed' | 'safe' | 'at-risk' | 'lost' | 'unknown';

export interface OrderView {
  /** Two primaries can give one number to different orders, so lists refer to this instead. */
  readonly id: string;
  /** Null for a receipt without one, and for a row whose number differs between the copies. */
  readonly number: number | null;
  /** What a lab's order is for. Users can write it. */
  readonly item?: string;
  readonly state: OrderState;
  /** The node that took it, and when. Unknown for a lab's orders. */
  readonly server?: string;
  readonly time?: Millis;
  readonly loss?: OrderLoss;
}

export type AttemptView = OrderAttempt;

export interface CostsView {
  /** The total time during which no node confirmed orders. Null for a lab's orders. */
  readonly waitedMs: Millis | null;
  readonly isWaiting: boolean;
  /** Includes the archived ones. */
  readonly confirmed: number;
  /** Old orders that the customers deleted once every copy had them, so that no disk fills up. */
  readonly archived: number;
  readonly refused: number;
  readonly atRisk: number;
  readonly lost: number;
  readonly unknown: number;
}
