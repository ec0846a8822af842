/** Timeouts and limits, for which many values are right unless the ticket gives one. */
import { valueIn } from '../../lab/grading/state';
import { amountOf } from '../../lab/grading/state/amount';
import { INFINITY } from '../../pacemaker/scheduler/model/score';
import type { World } from '../../world/world';
import type { Change } from '../proposals/state-changes';

const TUNABLE = /(timeout|interval|threshold|totem\.token|totem\.consensus)( permanent)?$/;

/** How many times smaller or larger than the author's a student's step in the same direction may end. */
const LATITUDE = 3;

/** The change as a bound that the start misses. Undefined if it has no amount, or the start's is unlimited. */
export function withLatitude(change: Change, start: World): Change | undefined {
  const amount = TUNABLE.test(change.key) ? amountOf(change.value) : undefined;
  const earlier = amountOf(valueIn(start, change.subject, change.key)) ?? 0;
  if (!amount || earlier >= INFINITY) return undefined;

  if (amount < earlier) return { ...change, value: `< ${Math.floor(Math.min(earlier, amount * LATITUDE))}` };

  const share = amount < INFINITY ? amount / LATITUDE : 0;
  return { ...change, value: `> ${Math.ceil(Math.max(earlier, share))}` };
}

/** The numbers by which a ticket could give the amount: as it is, in minutes, or milliseconds in seconds. */
export function numbersFor({ value }: Change): number[] {
  const amount = amountOf(value) ?? 0;
  return [amount, amount / 60, amount / 1000].filter(Number.isInteger);
}
