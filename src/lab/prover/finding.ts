import { inBoth, type Translated } from '../../text/translated';
import type { ToolSetName } from '../../world/tool-set';
import type { Problem } from '../format/problem';
import type { Evidence } from '../grading/evidence';
import type { Demand } from './demands';
import { FAILURES } from './failures';

export interface GradedAttempt {
  /** `OLD → NEW`, or `+ COMMAND`. */
  readonly change: string;
  readonly passes: boolean;
}

/** One demand on a lab, and whether it holds. */
export interface Finding {
  readonly kind: 'read' | 'review' | Exclude<Demand, 'variables'>;
  /** What was found: the demand if it holds, and otherwise what went wrong. */
  readonly title: Translated;
  /** What was demanded, in English, e.g. `solution.sh meets every goal`. */
  readonly demand: string;
  readonly holds: boolean;
  /** The reason for a failure, or what was observed, in English. */
  readonly detail: string;
  /** Empty if the demand holds. */
  readonly problems: readonly Problem[];
  /** The step that was left out. */
  readonly step?: { readonly file: string; readonly line: number; readonly command: string };
  /** The goals that notice an omission or a near miss. */
  readonly goals?: readonly string[];
  /** The variation of the solution that was graded, for the author to judge the verdict. */
  readonly attempt?: GradedAttempt;
  /** What happened in a trial that failed. */
  readonly evidence?: Evidence;
}

export interface Proof {
  readonly lab: string;
  readonly holds: boolean;
  /** If a tool set was asked for: the one that was used. A lab's own comes first. */
  readonly tools?: ToolSetName;
  readonly findings: readonly Finding[];
  /** Advice, which does not affect `holds`. */
  readonly warnings: readonly Finding[];
  /** How many mutants of the solutions were tried, and how many there are. */
  readonly mutants: { readonly tried: number; readonly of: number };
}

export interface ProofOptions {
  /** Makes every warning a failure. */
  readonly strict?: boolean;
  /** Proves these demands and no others. */
  readonly only?: readonly Demand[];
  readonly report?: (finding: Finding) => void;
  readonly warn?: (finding: Finding) => void;
}

/** Collects the findings of one proof, and its warnings. */
export class ProofLog {
  readonly #findings: Finding[] = [];
  readonly #warnings: Finding[] = [];
  readonly #mutants = { tried: 0, of: 0 };

  constructor(readonly options: ProofOptions) {}

  get holds(): boolean {
    return this.#findings.every(({ holds }) => holds);
  }

  /** Whether any of these demands is to be proved. */
  wants(...demands: Demand[]): boolean {
    return demands.some((demand) => this.options.only?.includes(demand) ?? true);
  }

  add(finding: Finding): void {
    this.#record(finding, true);
  }

  /** If the finding doesn't hold, it is only a warning. */
  advise(finding: Finding): void {
    this.#record(finding, this.options.strict ?? false);
  }

  #record(finding: Finding, isBinding: boolean): void {
    const isWarning = !finding.holds && !isBinding;
    (isWarning ? this.#warnings : this.#findings).push(finding);
    (isWarning ? this.options.warn : this.options.report)?.(finding);
  }

  countMutants(tried: number, of: number): void {
    this.#mutants.tried += tried;
    this.#mutants.of += of;
  }

  proofOf(lab: string): Proof {
    return { lab, holds: this.holds, findings: this.#findings, warnings: this.#warnings, mutants: this.#mutants };
  }
}

export type Observed = Partial<Pick<Finding, 'detail' | 'step' | 'goals' | 'attempt' | 'evidence'>> & {
  /** What tells a failure from others of its kind. Default: the title's closing bracket. */
  readonly about?: Translated;
};

export function findingOf(
  kind: Finding['kind'],
  title: Translated,
  problems: readonly Problem[],
  { about, ...observed }: Observed = {},
): Finding {
  const holds = problems.length === 0;
  const detail = holds ? (observed.detail ?? '') : problems.map(({ message }) => message.en).join('; ');
  // A closing bracket says which change, machine, solution or student's values it is about.
  const bracket = / \(.*\)/s.exec(title.en)?.[0] ?? '';
  const failure = inBoth((language) => FAILURES[kind][language] + (about ? ` (${about[language]})` : bracket));
  return { demand: title.en, holds, ...observed, detail, kind, title: holds ? title : failure, problems };
}
