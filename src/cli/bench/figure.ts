/** One measured figure; `limit` is what it must not exceed (or fall below, when `atLeast`). */
export interface Figure {
  readonly name: string;
  readonly unit: string;
  readonly value: number;
  readonly limit?: number;
  readonly atLeast?: boolean;
  /** It depends on the machine, so `npm run bench` limits its ratio to the last release's. */
  readonly isCompared?: boolean;
}

/** Two runs of the same code differ by up to a third on a shared machine. */
export const SLOWDOWN_MAX = 1.35;
/** Times of a few microseconds vary twofold from run to run, so none counts as shorter than this. */
const SHORTEST_MS = 0.1;

export const isWithin = ({ value, limit, atLeast }: Figure): boolean =>
  limit === undefined || (atLeast ? value >= limit : value <= limit);

export function figureText(figure: Figure): string {
  const { name, value, unit, limit, atLeast } = figure;
  const demand = limit === undefined ? '' : ` (${atLeast ? 'at least' : 'at most'} ${limit})`;
  return `${isWithin(figure) ? '  ' : '! '}${name}: ${value.toFixed(2)} ${unit}${demand}`;
}

/** Returns whether there are any, and all are within their limits. */
export function printFigures(figures: readonly Figure[]): boolean {
  for (const figure of figures) process.stdout.write(`${figureText(figure)}\n`);
  return figures.length > 0 && figures.every(isWithin);
}

/** How much worse a compared figure is than the baseline's. A name may hold a count that has changed since. */
export function slowdownOf({ name, unit, value, atLeast, isCompared }: Figure, baseline: readonly Figure[]): Figure[] {
  if (!isCompared) return [];
  const sameUnit = baseline.filter((each) => each.unit === unit);
  const withoutCounts = (text: string) => text.replace(/\d+/g, '');
  const earlier =
    sameUnit.find((each) => each.name === name) ??
    sameUnit.find((each) => withoutCounts(each.name) === withoutCounts(name));
  const shortest = unit === 'ms' ? SHORTEST_MS : 0;
  const ratio = Math.max(value, shortest) / Math.max(earlier?.value ?? Number.NaN, shortest);
  return [{ name, unit: '× the baseline', value: atLeast ? 1 / ratio : ratio, limit: SLOWDOWN_MAX }];
}

/** Measures; `data` is the folder with the recordings, which need not be there. */
export type Bench = (data: string) => Promise<Figure[]>;

export async function processorMs(work: () => Promise<unknown>): Promise<number> {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}
