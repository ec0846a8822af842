import { addDuration, durationOf } from '../../../../pacemaker/duration';
import { parseIso8601 } from '../../../../pacemaker/scheduler/values/iso8601';
import type { Element } from '../../../../world/xml';
import { walk } from '../../../../xml/walk';

export type RuleState = 'in effect' | 'expired' | 'not yet in effect';

/**
 * Whether a rule holds now as far as dates go, as `crm_rule --check` says it: it only judges rules that have one date
 * expression, whatever else is in them, and takes all others for in effect.
 */
export function ruleState(rule: Element, unixMs: number): RuleState {
  const now = unixMs / 1000;
  const [only, ...more] = [...walk(rule)].filter((each) => each.name === 'date_expression');
  if (!only || more.length > 0) return 'in effect';
  const { operation = 'in_range', start, end } = only.attributes;
  if (operation === 'date_spec') return 'in effect';
  const from = parseIso8601(start);
  let until = parseIso8601(end);
  const [duration] = only.children;
  if (duration?.name === 'duration' && from !== null) until = addDuration(from, durationOf(duration.attributes), 1);
  if (operation === 'gt') return from !== null && now <= from ? 'not yet in effect' : 'in effect';
  if (operation === 'lt') return until !== null && now >= until ? 'expired' : 'in effect';
  if (operation === 'eq') return 'in effect';
  if (from !== null && now < from) return 'not yet in effect';
  if (until !== null && now > until) return 'expired';
  return 'in effect';
}
