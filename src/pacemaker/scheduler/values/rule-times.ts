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
  const edges = (field: 'years' | 'hours' | 'minutes' | 'seconds') => [
    ...new Set(specs.flatMap(({ attributes }) => attributes[field]?.match(/\d+/g) ?? []).flatMap((n) => [+n, +n + 1])),
  ];
  const fixed = new Set([now, ...edges('years').map((year) => Date.UTC(year, 0) / 1000)]);
  for (const at of fixed) valuesAt(at, (time) => fixed.add(time));
  const [hourEdges, minuteEdges, secondEdges] = [edges('hours'), edges('minutes'), edges('seconds')];
  const timesOfDay = (from: number) => {
    const [hour, minute] = [Math.floor((from % DAY) / 3600), Math.floor(from / 60) % 60];
    // A field turns within every unit of the next larger one: in what is left of the current unit, or else in the next.
    const minutes = [0, ...minuteEdges, ...(secondEdges.length > 0 ? [minute, minute + 1] : [])];
    return [0, hour, hour + 1, ...hourEdges].flatMap((h) =>
      minutes.flatMap((m) => [0, ...secondEdges].map((s) => h * 3600 + m * 60 + s)),
    );
  };
  const candidates = new Set(fixed);
  for (const from of specs.length > 0 ? fixed : [])
    for (const time of timesOfDay(from))
      for (let day = 0; day < DAYS; day++) candidates.add(from - (from % DAY) + day * DAY + time);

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
