import { type Figure, figureText, isWithin } from '../src/cli/bench/figure';
import { median } from './page/median';

/** Each figure's median over several runs of one benchmark. */
export function medians(runs: readonly Figure[][]): Figure[] {
  const [first = []] = runs;
  return first.map((figure, at) => ({ ...figure, value: median(runs.map((run) => run[at]?.value ?? Number.NaN)) }));
}

/** Even a quiet machine stalls now and then. So a benchmark that misses a limit runs twice more, and the medians count. */
export async function confirmed(measure: () => Figure[] | Promise<Figure[]>): Promise<Figure[]> {
  const first = await measure();
  const missed = first.filter((figure) => !isWithin(figure));
  if (missed.length === 0) return first;

  console.error(`Measuring twice more, after:\n${missed.map(figureText).join('\n')}`);
  return medians([first, await measure(), await measure()]);
}
