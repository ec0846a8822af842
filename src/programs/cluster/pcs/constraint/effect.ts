import { addDuration, durationOf } from '../../../../pacemaker/duration';
import { parseIso8601 } from '../../../../pacemaker/scheduler/values/iso8601';
import { ruleHolds } from '../../../../pacemaker/scheduler/values/rule';
import type { Element } from '../../../../world/xml';
import { walk } from '../../../../xml/walk';

export type RuleState = 'in effect' | 'expired' | 'not yet in effect';

/** The one date expression by which `crm_rule --check` can judge a rule. A date-spec must name years. */
export function judgedExpression(rule: Element): Element | undefined {
  const [only, ...more] = [...walk(rule)].filter((each) => each.name === 'date_expression');
  if (more.length > 0) return undefined;
  return only?.attributes.operation !== 'date_spec' || only.children[0]?.attributes.years ? only : undefined;
}

/**
 * Whether a rule holds now as far as dates go, as `crm_rule --check` says it: it only judges rules that have one date
 * expression, whatever else is in them, and takes all others for in effect.
 */
export function ruleState(rule: Element, unixMs: number): RuleState {
  const now = unixMs / 1000;
  const only = judgedExpression(rule);
  if (!only) return 'in effect';
  const { operation = 'in_range', start, end } = only.attributes;
  if (operation === 'date_spec') {
    if (ruleHolds({ name: 'rule', attributes: {}, children: [only] }, { now })) return 'in effect';
    const first = Number.parseInt(only.children[0]?.attributes.years ?? '', 10);
    return new Date(unixMs).getUTCFullYear() < first ? 'not yet in effect' : 'expired';
  }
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
