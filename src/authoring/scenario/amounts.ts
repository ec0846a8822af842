/** Timeouts and limits, for which many values are right unless the ticket gives one. */
import { valueIn } from '../../lab/grading/state';
import { amountOf } from '../../lab/grading/state/amount';
import { INFINITY } from '../../pacemaker/scheduler/model/score';
import type { World } from '../../world/world';
import type { Change } from '../proposals/state-changes';

const TUNABLE = /(timeout|interval|threshold|totem\.token|totem\.consensus)( permanent)?$/;

/** How many times smaller or larger than the author's a student's step in the same direction may end. */
const LATITUDE = 3;

/** The change as bounds that the start misses. Empty if it has no amount. */
export function withLatitude(change: Change, start: World): Change[] {
  const amount = TUNABLE.test(change.key) ? amountOf(change.value) : undefined;
  const earlier = amountOf(valueIn(start, change.subject, change.key)) ?? 0;
  if (!amount) return [];

  const above = (bound: number): Change => ({ ...change, value: `> ${Math.floor(bound)}` });
  const below = (bound: number): Change => ({ ...change, value: `< ${Math.ceil(bound)}` });
  if (amount >= INFINITY) return [above(earlier)];
  if (amount < earlier) return [below(Math.min(earlier, amount * LATITUDE))];

  // What is unset gives no direction.
  return earlier === 0 ? [above(0), below(amount * LATITUDE)] : [above(Math.max(earlier, amount / LATITUDE))];
}
