import { type Figure, printFigures } from '../src/cli/bench/figure';

/** Prints figures. A missed limit fails the process. */
export function report(figures: readonly Figure[]): void {
  if (!printFigures(figures)) process.exitCode = 1;
}
