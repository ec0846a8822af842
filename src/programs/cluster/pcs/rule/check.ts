import { entryOf } from '../../../../kernel/records';
import { daysInMonth } from '../../../../pacemaker/duration';
import type { RuleProfile } from '../profile/course/rules';
import { error, quoteList, type Report } from '../reports';
import { badOptions, badValue } from '../validate';
import { COMPARE, type Expression, kindsIn, type Option, parseRuleText, RuleSyntaxError } from './parse';

/** What a rule belongs to: the defaults of resources or of operations, or a location constraint. */
export type Owner = 'rsc' | 'op' | 'location';

function isDate(text: string): boolean {
  const [, year, month = '1', day = '1'] = /^(\d{4})-(\d{2})(?:-(\d{2}))?(?!\d)/.exec(text) ?? [];
  const isDay = +month >= 1 && +month <= 12 && +day >= 1 && +day <= daysInMonth(Number(year), +month);
  if ((year !== undefined && !isDay) || Number(/T(\d{2})/.exec(text)?.[1] ?? 0) > 24) return false;
  return /^\d{4}-?(\d{2}-?\d{2}|W\d{2}-?\d|\d{3})([T ].*)?$/.test(text) || /^\d{4}(-\d{2})?$/.test(text);
}

const badDate = (text: string) => badValue('date', text, 'ISO 8601 date');

/** Smallest and largest values of date-spec options. */
const LIMITS: Readonly<Record<string, readonly [number, number]>> = {
  hours: [0, 23],
  monthdays: [1, 31],
  minutes: [0, 59],
  months: [1, 12],
  moon: [0, 7],
  seconds: [0, 59],
  weekdays: [1, 7],
  weeks: [1, 53],
  yeardays: [1, 366],
  yearsdays: [1, 366],
};

function checkSpecValue(name: string, value: string): Report[] {
  const match = /^(\d+)(?:-(\d+))?$/.exec(value);
  const [low, high] = entryOf(LIMITS, name) ?? [0, Number.POSITIVE_INFINITY];
  if (match) {
    const from = Number(match[1]);
    const to = match[2] === undefined ? from : Number(match[2]);
    const ordered = match[2] === undefined || from < to;
    if (from >= low && to <= high && ordered) return [];
  }
  const allowed = entryOf(LIMITS, name)
    ? `${low}..${high} or ${low}..${high - 1}-${low + 1}..${high}`
    : 'an integer or integer-integer';
  return [badValue(name, value, allowed)];
}

function checkOptions(options: readonly Option[], kind: 'duration' | 'datespec', profile: RuleProfile): Report[] {
  const allowed = profile.dateOptions[kind];
  const reports: Report[] = [];
  const names = options.map(([name]) => name);
  const twice = new Set(names.filter((name, at) => names.indexOf(name) < at));
  // Of an option that was given twice the last one counts.
  const values = new Map(options);
  for (const name of profile.checkOrder(names, allowed)) {
    const value = values.get(name);
    if (value === undefined || !allowed.includes(name)) continue;
    if (kind === 'datespec') reports.push(...checkSpecValue(name, value));
    else if (!/^0*[1-9]\d*$/.test(value)) reports.push(badValue(name, value, 'a positive integer'));
  }
  const unknown = [...values.keys()].filter((name) => !allowed.includes(name));
  if (unknown.length > 0) reports.push(badOptions(unknown, allowed, kind));
  if (twice.size > 0) {
    reports.push(error(`Duplicate options in a single (sub)expression: ${quoteList(twice)}`));
  }
  return reports;
}

const VALUE_CHECKS: Readonly<Record<string, readonly [RegExp, string]>> = {
  integer: [/^[+-]?\d+$/, 'an integer'],
  number: [/^[+-]?\d+(\.\d+)?$/, 'a floating-point number'],
  version: [/^\d+(\.\d+)*$/, 'a version number (e.g. 1, 1.2, 1.23.45, ...)'],
};

function check(expression: Expression, owner: Owner, profile: RuleProfile): Report[] {
  switch (expression.kind) {
    case 'and':
    case 'or':
      return expression.parts.flatMap((part) => check(part, owner, profile));
    case 'compare': {
      // Not looked at where it isn't allowed at all.
      if (owner === 'rsc') return [];
      const [pattern, allowed] = entryOf(VALUE_CHECKS, expression.type ?? '') ?? [];
      if (!pattern || pattern.test(expression.value)) return [];
      return [badValue(`${expression.type} attribute`, expression.value, allowed ?? '')];
    }
    case 'date':
      return isDate(expression.date) ? [] : [badDate(expression.date)];
    case 'range':
      return checkRange(expression, profile);
    case 'spec':
      return checkOptions(expression.options, 'datespec', profile);
    default:
      return [];
  }
}

function checkRange({ start, end, duration }: Extract<Expression, { kind: 'range' }>, profile: RuleProfile): Report[] {
  const dates = [start, end].flatMap((date) => date ?? []);
  const bad = dates.filter((date) => !isDate(date)).map(badDate);
  if (duration) return [...bad, ...checkOptions(duration, 'duration', profile)];
  if (bad.length > 0 || start === null || end === null || Date.parse(start) < Date.parse(end)) return bad;
  return [error(`Since '${start}' is not sooner than until '${end}'`)];
}

const FORBIDDEN = 'cannot be used in a rule in this command';

/** Keywords that the rules of this owner cannot have. */
function checkKeywords(expression: Expression, owner: Owner): Report[] {
  const used = kindsIn(expression);
  const reports: Report[] = [];
  if (owner === 'rsc' && (used.has('compare') || used.has('defined') || used.has('not_defined'))) {
    const words = ['defined', 'not_defined', ...COMPARE].map((word) => `'${word}'`);
    const last = words.pop();
    reports.push(error(`Keywords ${words.join(', ')} and ${last} ${FORBIDDEN}`));
  }
  if (owner !== 'op' && used.has('op')) reports.push(error(`Keyword 'op' ${FORBIDDEN}`));
  if (owner === 'location' && used.has('resource')) reports.push(error(`Keyword 'resource' ${FORBIDDEN}`));
  return reports;
}

/** Parses and checks a rule. What is wrong with it comes as reports. */
export function readRule(
  text: string,
  owner: Owner,
  profile: RuleProfile,
): { expression?: Expression; reports: Report[] } {
  try {
    const expression = parseRuleText(text);
    return { expression, reports: [...check(expression, owner, profile), ...checkKeywords(expression, owner)] };
  } catch (failure) {
    if (!(failure instanceof RuleSyntaxError)) throw failure;
    const { at } = failure;
    const message = `'${text}' is not a valid rule expression, parse error near or after line 1 column ${at + 1}\n  ${text}\n  ${'-'.repeat(at)}^`;
    return { reports: [error(message)] };
  }
}
