/** One measured figure. It should not exceed its `limit` and `goal`, or fall below them when `atLeast`. */
export interface Figure {
  readonly name: string;
  readonly unit: string;
  readonly value: number;
  /**
   * Missing it fails the run. Under `npm run bench` it marks a regression: it is for a ratio to the last release, or for a
   * count of faults of which that release had none.
   */
  readonly limit?: number;
  /** What we would like to reach. Missing it is reported, and fails nothing. */
  readonly goal?: number;
  readonly atLeast?: boolean;
  /** It depends on the machine, so `npm run bench` limits its ratio to the last release's. */
  readonly isCompared?: boolean;
}

/** Two runs of the same code differ by up to a third on a shared machine. */
export const SLOWDOWN_MAX = 1.35;
/** Times of a few microseconds vary twofold from run to run, so none counts as shorter than this. */
const SHORTEST_MS = 0.1;

const meets = ({ value, atLeast }: Figure, bound: number | undefined): boolean =>
  bound === undefined || (atLeast ? value >= bound : value <= bound);

export const isWithin = (figure: Figure): boolean => meets(figure, figure.limit);

export function figureText(figure: Figure): string {
  const { name, value, unit, limit, goal, atLeast } = figure;
  const side = atLeast ? 'at least' : 'at most';
  const demand = limit === undefined ? '' : ` (${side} ${limit})`;
  const wish = goal === undefined ? '' : ` (goal: ${side} ${goal}, ${meets(figure, goal) ? 'met' : 'missed'})`;

  return `${isWithin(figure) ? '  ' : '! '}${name}: ${value.toFixed(2)} ${unit}${demand}${wish}`;
}

/** Returns whether there are any, and all are within their limits. */
export function printFigures(figures: readonly Figure[]): boolean {
  for (const figure of figures) process.stdout.write(`${figureText(figure)}\n`);
  return figures.length > 0 && figures.every(isWithin);
}

/** A name may hold a count that has changed since. */
function sameFigureIn(baseline: readonly Figure[], { name, unit }: Figure): Figure | undefined {
  const sameUnit = baseline.filter((each) => each.unit === unit);
  const withoutCounts = (text: string) => text.replace(/\d+/g, '');

  return (
    sameUnit.find((each) => each.name === name) ??
    sameUnit.find((each) => withoutCounts(each.name) === withoutCounts(name))
  );
}

/** How much worse a compared figure is than the baseline's. */
function slowdownOf(figure: Figure, baseline: readonly Figure[]): Figure[] {
  const { name, unit, value, atLeast, isCompared } = figure;
  if (!isCompared) return [];

  const earlier = sameFigureIn(baseline, figure);
  const shortest = unit === 'ms' ? SHORTEST_MS : 0;
  const ratio = Math.max(value, shortest) / Math.max(earlier?.value ?? Number.NaN, shortest);
  return [{ name, unit: '× the baseline', value: atLeast ? 1 / ratio : ratio, limit: SLOWDOWN_MAX }];
}

/** A fixed limit becomes a goal. Missing it is a regression only if the figure is clearly worse than both it and the baseline's. */
function withGoal(figure: Figure, baseline: readonly Figure[]): Figure {
  const { limit: goal, ...measured } = figure;
  if (goal === undefined) return figure;

  const earlier = sameFigureIn(baseline, figure);
  if (isWithin(figure) || !earlier) return { ...measured, goal };

  const limit = figure.atLeast
    ? Math.min(goal, earlier.value) / SLOWDOWN_MAX
    : Math.max(goal, earlier.value) * SLOWDOWN_MAX;
  return { ...measured, goal, limit: Number(limit.toPrecision(3)) };
}

/** Judges the figures of `quorate bench` by the last release's, which are measured only if they are needed. */
export function againstBaseline(own: readonly Figure[], measureBaseline: () => readonly Figure[]): Figure[] {
  const isNeeded = own.some((figure) => figure.isCompared || !isWithin(figure));
  const baseline = isNeeded ? measureBaseline() : [];

  return own.flatMap((figure) => [withGoal(figure, baseline), ...slowdownOf(figure, baseline)]);
}

/** Measures; `data` is the folder with the recordings, which need not be there. */
export type Bench = (data: string) => Promise<Figure[]>;

export async function processorMs(work: () => Promise<unknown>): Promise<number> {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}
