import type { Problem } from '../format/problem';
import type { Translated } from '../format/schema';

/** One demand on a lab, and whether it holds. */
export interface Finding {
  readonly kind:
    | 'read'
    | 'review'
    | 'nothing'
    | 'solution'
    | 'omission'
    | 'hints'
    | 'expressions'
    | 'exam'
    | 'symptom'
    | 'near-miss';
  /** What was demanded, e.g. `solution.sh meets every goal`. */
  readonly title: Translated;
  /** The title in English. */
  readonly demand: string;
  readonly holds: boolean;
  /** Why it doesn't, or what was seen, in English. */
  readonly detail: string;
  /** None where it holds. */
  readonly problems: readonly Problem[];
  /** The step that was left out. */
  readonly step?: { readonly file: string; readonly line: number; readonly command: string };
  /** The goals that notice an omission or a near miss. */
  readonly goals?: readonly string[];
}

export interface Proof {
  readonly lab: string;
  readonly holds: boolean;
  readonly findings: readonly Finding[];
}

export type Observed = Partial<Pick<Finding, 'detail' | 'step' | 'goals'>>;

export function findingOf(
  kind: Finding['kind'],
  title: Translated,
  problems: readonly Problem[],
  observed: Observed = {},
): Finding {
  const holds = problems.length === 0;
  const detail = holds ? (observed.detail ?? '') : problems.map(({ message }) => message.en).join('; ');
  return { demand: title.en, holds, ...observed, detail, kind, title, problems };
}
