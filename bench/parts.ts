import type { Figure } from '../src/cli/bench/figure';
import { confirmed } from './confirmed';
import { report } from './report';

type Measure = () => Promise<Figure[]>;

/** Measures and prints the parts that `--only` names, or else all. A missed limit fails the process. */
export async function runParts(measures: Record<string, Measure>, only: string | undefined): Promise<void> {
  const parts = new Map(Object.entries(measures));

  for (const name of only?.split(',') ?? parts.keys()) {
    const measure = parts.get(name);
    if (!measure) throw new Error(`--only takes ${[...parts.keys()].join(', ')}, not "${name}"`);
    report(await confirmed(measure));
  }
}
