/** Wider forms of a setting, which other solutions meet too. */
import { isHeld, valueIn } from '../../lab/grading/state';
import { amountOf } from '../../lab/grading/state/amount';
import { INFINITY } from '../../pacemaker/scheduler/model/score';
import type { World } from '../../world/world';
import type { Context } from './effect';
import type { Change } from './state-changes';

const NAMED_SECTION = /^(setting (?:keepalived|haproxy) )([^/]+)/;
const VRRP_OPENING = /^firewall (112|rule (family="ipv4" )?protocol value="(vrrp|112)" accept)(?=( permanent)?$)/;
/** Other numbers, such as ports and ids, are names: nothing lies between two of them. */
const AMOUNT = /^(meta|default|property|op|score|colocation) |delay|timeout|priority|totem\.token/;

/** Without the author's way to admit VRRP, and without a section's name that the task doesn't prescribe. */
export function byEffect<Asked extends Change>(change: Asked, context: Context): Asked {
  const { start, world, prescribed } = context;

  const key = change.key
    .replace(VRRP_OPENING, 'firewall vrrp')
    .replace(NAMED_SECTION, (whole, program, name) => (prescribed.has(name) ? whole : `${program}*`));

  const wider = { ...change, key };
  return isHeld(world, wider) && !isHeld(start, wider) ? wider : change;
}

/** The two bounds of the amounts that some solutions have. None if one of them has no such amount. */
export function rangeOver<Asked extends Change>(change: Asked, ends: readonly World[]): Asked[] {
  const values = ends.map((world) => valueIn(world, change.subject, change.key));
  const amounts = values.map((value) => amountOf(value) ?? Number.NaN);
  const least = Math.min(...amounts);
  const most = Math.max(...amounts);

  // 0 and INFINITY switch a setting off, which isn't another amount of it.
  const isSet = amounts.every((amount) => Number.isInteger(amount) && Math.abs(amount) < INFINITY) && least * most > 0;
  if (!isSet || !AMOUNT.test(change.key)) return [];

  const range = { from: String(values[amounts.indexOf(least)]), to: String(values[amounts.indexOf(most)]) };
  return [`> ${least - 1}`, `< ${most + 1}`].map((value) => ({ ...change, value, range }));
}
