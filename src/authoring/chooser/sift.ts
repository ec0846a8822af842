/** Decides which candidates are demanded of students, by trying them. */
import type { Translated } from '../../text/translated';

/** Something that students could be asked to achieve. It is looked for in an attempt, in a world or in the run of a fault. */
export interface Candidate<Seen> {
  readonly text: Translated;
  /** `always`: a right solution can't do without it. `if-changed`: it is part of the task only if the solution brings it about. */
  readonly demanded: 'always' | 'if-changed' | 'on-request';
  readonly isMetBy: (seen: Seen) => boolean | Promise<boolean>;
}

/** What candidates are to tell apart. */
export interface Sides<Seen> {
  readonly solution: Seen;
  /** The start, or a near miss. Null if it can't be tried. */
  readonly other: Seen | null;
  /** Whether the other right solutions meet a candidate too. */
  readonly allows?: (candidate: Candidate<Seen>) => Promise<boolean>;
}

export interface Verdict {
  /** The other side doesn't meet it. */
  readonly differs: boolean;
  /** It is demanded unless the author says otherwise. */
  readonly isDefault: boolean;
}

/** Undefined if it can't be demanded, because a right solution fails it. */
export async function verdictOn<Seen>(candidate: Candidate<Seen>, sides: Sides<Seen>): Promise<Verdict | undefined> {
  const { demanded, isMetBy } = candidate;
  const { solution, other, allows } = sides;
  if (!(await isMetBy(solution))) return undefined;

  const differs = other !== null && !(await isMetBy(other));
  const isDefault = demanded === 'always' || (differs && demanded === 'if-changed');
  if (isDefault && allows && !(await allows(candidate))) return undefined;

  return { differs, isDefault };
}

/** The candidates that can be demanded. */
export async function sifted<Seen, Offer extends Candidate<Seen>>(candidates: readonly Offer[], sides: Sides<Seen>) {
  const kept: (Offer & Verdict)[] = [];
  for (const candidate of candidates) {
    const verdict = await verdictOn(candidate, sides);
    if (verdict) kept.push({ ...candidate, ...verdict });
  }
  return kept;
}

/** For candidates of which one is enough, with the best first. */
export async function firstDemanded<Seen, Offer extends Candidate<Seen>>(
  candidates: readonly Offer[],
  sides: Sides<Seen>,
): Promise<Offer | undefined> {
  for (const candidate of candidates) if ((await verdictOn(candidate, sides))?.isDefault) return candidate;
  return undefined;
}
