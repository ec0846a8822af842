/** When the rules of a configuration will have other values than now. */
import type { Element } from '../../../world/xml';
import { walk } from '../../../xml/walk';
import { dateHolds } from './rule';

export interface RuleTime {
  /** Unix seconds. */
  readonly at: number;
  /** The ids of the rules with a date expression that differs from now. */
  readonly rules: readonly string[];
}

const DAY = 86_400;
/** A date_spec is followed for a year from each fixed date. */
const DAYS = 367;

/** The first time of each combination of values that the date expressions take, in order. */
export function ruleTimes(cibs: readonly Element[], now: number): RuleTime[] {
  const elements = cibs.flatMap((cib) => [...walk(cib)]);
  const dates = elements.flatMap(({ attributes: { id = '' }, children }) =>
    children.filter(({ name }) => name === 'date_expression').map((expression) => ({ id, expression })),
  );
  const valuesAt = (at: number, onChange?: (time: number) => void) =>
    dates.map(({ expression }) => dateHolds(expression, { now: at, onChange }));
  const specs = elements.filter(({ name }) => name === 'date_spec');
  /** The values of a field at which some range begins, or has just ended. */
  const edges = (field: 'years' | 'hours' | 'minutes') => [
    ...new Set(specs.flatMap(({ attributes }) => attributes[field]?.match(/\d+/g) ?? []).flatMap((n) => [+n, +n + 1])),
  ];
  const fixed = new Set([now, ...edges('years').map((year) => Date.UTC(year, 0) / 1000)]);
  for (const at of fixed) valuesAt(at, (time) => fixed.add(time));
  const hours = [0, new Date(now * 1000).getUTCHours() + 1, ...edges('hours')];
  const timesOfDay = hours.flatMap((hour) => [0, ...edges('minutes')].map((minute) => hour * 3600 + minute * 60));
  const candidates = new Set(fixed);
  for (const from of specs.length > 0 ? fixed : [])
    for (let day = 0; day < DAYS; day++)
      for (const time of timesOfDay) candidates.add(from - (from % DAY) + day * DAY + time);

  const present = valuesAt(now);
  const seen = new Set([present.join()]);
  return [...candidates]
    .filter((at) => at > now)
    .sort((a, b) => a - b)
    .flatMap((at) => {
      const values = valuesAt(at);
      if (seen.has(values.join())) return [];
      seen.add(values.join());
      return {
        at,
        rules: [...new Set(dates.flatMap(({ id }, index) => (values[index] === present[index] ? [] : id)))],
      };
    });
}
