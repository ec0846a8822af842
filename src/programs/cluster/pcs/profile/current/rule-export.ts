/** Rules and sets of name/value pairs for `--output-format=cmd` and `json`. */
import type { Element } from '../../../../../world/xml';
import { childNamed } from '../../../../../xml/walk';
import { sortedPairs } from '../../cib/nvset';
import { judgedExpression, ruleState } from '../../constraint/effect';
import { expressionLines, idLabel, pairs } from '../../constraint/rule';
import { idOf, roleToShow } from '../../resource/find';

/** A copy whose dates have no spaces. Pacemaker's tools write them with spaces, which pcs 0.12 could not read back. */
export function withCompactDates(element: Element): Element {
  const attributes = { ...element.attributes };
  const compact = (date: string) => date.replace(/ +(?=\d)/, 'T').replaceAll(' ', '');
  if (attributes.start !== undefined) attributes.start = compact(attributes.start);
  if (attributes.end !== undefined) attributes.end = compact(attributes.end);
  return { ...element, attributes, children: element.children.map(withCompactDates) };
}

/** A rule or expression as it would be typed. */
export function ruleText(element: Element): string {
  if (element.name === 'rule') {
    const parts = element.children.map((child) => (child.name === 'rule' ? `(${ruleText(child)})` : ruleText(child)));
    return parts.join(` ${element.attributes['boolean-op'] ?? 'and'} `);
  }
  const [child] = element.children;
  if (child?.name === 'date_spec') return `date-spec ${pairs(child)}`;
  const text = (expressionLines(withCompactDates(element), idLabel(false))[0] ?? '').replace('Expression: ', '');
  return child ? `${text} ${pairs(child)}` : text;
}

export function optionsOf({ attributes: { id: _id, ...options } }: Element): Record<string, string> {
  return options.role === undefined ? options : { ...options, role: roleToShow(options.role) };
}

const dateJson = (element: Element | undefined) =>
  element ? { id: idOf(element), options: optionsOf(element) } : null;

/** `now` is in Unix ms, or null if rules are not to be judged. */
export function ruleJson(element: Element, now: number | null): unknown {
  const isRule = element.name === 'rule';
  const state = isRule && now !== null && judgedExpression(element) ? ruleState(element, now) : 'unknown';
  return {
    id: idOf(element),
    type: element.name.toUpperCase(),
    in_effect: state.toUpperCase().replaceAll(' ', '_'),
    options: optionsOf(element),
    date_spec: dateJson(childNamed(element, 'date_spec')),
    duration: dateJson(childNamed(element, 'duration')),
    expressions: isRule ? element.children.map((child) => ruleJson(child, now)) : [],
    as_string: ruleText(element),
  };
}

export function nvsetJson(set: Element, now: number | null): unknown {
  const rule = childNamed(set, 'rule');
  return { id: idOf(set), options: optionsOf(set), rule: rule ? ruleJson(rule, now) : null, nvpairs: sortedPairs(set) };
}
