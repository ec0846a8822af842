import type { Account } from '../../views/account/account-view';
import type { CostsView } from '../../views/orders/order-view';
import type { Millis } from '../../world/time';

/** One run of a fault, which was watched until `end`. */
export interface RunView {
  readonly account: Account;
  readonly end: Millis;
  /** A client wrote throughout, so a lost write would have been noticed. */
  readonly hasWritten: boolean;
  /** What this run alone has cost the customers, if the cluster has any. */
  readonly costs?: CostsView;
}

export type RetryView =
  | {
      readonly kind: 'compared';
      /** The fault that was repeated, as its undo step names it. */
      readonly fault: string;
      readonly changes: readonly string[];
      readonly before: RunView;
      readonly after: RunView;
    }
  /** `forgotten`: the undo steps no longer reach back to the fault. `impossible`: the changed cluster can't suffer it. */
  | { readonly kind: 'unchanged' | 'forgotten' | 'impossible' }
  /** With the old settings, this didn't lead to what the learner saw. */
  | { readonly kind: 'unreproduced'; readonly fault: string }
  /** The earlier cluster doesn't take the settings, or a script never ends. */
  | { readonly kind: 'refused'; readonly reason: string };
