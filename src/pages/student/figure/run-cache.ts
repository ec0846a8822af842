import type { Explainer } from '../../../course/schema';
import type { FigureRequest, FigureRun } from '../../../engine/figures/figure-run';
import type { RunClient } from './run-queue';

export const RUNS_MAX = 12;

export type Results = ReadonlyMap<string, FigureRun | Error>;

/** One figure's runs, by the value of its knob. */
export class RunCache implements RunClient {
  readonly #explainer: Explainer;
  readonly #onChange: (results: Results) => void;
  readonly #results = new Map<string, FigureRun | Error>();
  #wanted: readonly string[] = [];

  constructor(explainer: Explainer, onChange: (results: Results) => void) {
    this.#explainer = explainer;
    this.#onChange = onChange;
  }

  /** The value that is shown, and then those to compute ahead. */
  want(values: readonly string[]): void {
    this.#wanted = values.slice(0, RUNS_MAX);
  }

  next() {
    const at = this.#wanted.findIndex((value) => !this.#results.has(value));
    const value = this.#wanted[at];

    return value === undefined ? null : { request: { explainer: this.#explainer, value }, isShown: at === 0 };
  }

  receive({ value }: FigureRequest, result: FigureRun | Error): void {
    this.#results.set(value, result);

    const unwanted = [...this.#results.keys()].find((each) => !this.#wanted.includes(each));
    if (this.#results.size > RUNS_MAX && unwanted !== undefined) this.#results.delete(unwanted);

    this.#onChange(new Map(this.#results));
  }

  forgetFailures(): void {
    for (const [value, result] of this.#results) if (result instanceof Error) this.#results.delete(value);

    this.#onChange(new Map(this.#results));
  }
}
