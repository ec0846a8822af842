import type { DataCopy, OrderAttempt } from './orders';
import type { Millis } from './time';

/** How customers use a shop over HTTP. The word `ORDER` in `order` or `form` stands for an order's name. */
export interface Shop {
  readonly order: string;
  /** The body of a POST. Without it, an order is a GET. */
  readonly form?: string;
  readonly list: string;
  /** The orders that were confirmed before the lab began. */
  readonly earlier?: readonly string[];
}

/** What the customers of a shop have been told. No machine can read or change it. */
export interface ShopCustomers {
  readonly shop: Shop;
  /** The confirmed ones, oldest first. */
  readonly orders: readonly Receipt[];
  readonly nextNumber: number;
  /** The machines that confirmed an order in the last round. */
  readonly servers: readonly string[];
  /** The latest ones. Failures that repeat are listed once. */
  readonly attempts: readonly OrderAttempt[];
  /** Since when some customers have been turned away in every round. */
  readonly waitingSince: Millis | null;
  readonly lastFailure?: OrderFailure;
  /** How many of the orders had been placed when the list last answered. */
  readonly verified: number;
  /** Where orders were seen to arrive. Only the picture reads these: customers can't see a disk. */
  readonly file?: string;
  readonly copies: readonly DataCopy[];
}

export interface Receipt {
  readonly name: string;
  /** Absent from an earlier order. */
  readonly server?: string;
  readonly time?: Millis;
  /** When the shop's list first lacked it, and which machine answered then. */
  readonly missed?: { readonly time: Millis; readonly server: string };
}

export interface OrderFailure {
  /** The first five are those of a connection. `not-confirmed`: a successful answer that doesn't name the order. */
  readonly kind:
    | 'refused'
    | 'timeout'
    | 'no-route'
    | 'prohibited'
    | 'network-unreachable'
    | 'no-answer'
    | 'http-error'
    | 'not-confirmed';
  /** The machine that has the shop's address. */
  readonly machine?: string;
  readonly status?: number;
}
