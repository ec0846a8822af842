interface Weighed {
  readonly id: string;
  readonly level: 'required' | 'extended';
  readonly weight?: number;
}

interface Judged {
  readonly goal: string;
  readonly verdict: string;
  readonly credit?: number;
}

export interface Score {
  readonly points: number;
  readonly of: number;
  /** Every required goal is met. */
  readonly passed: boolean;
}

const rounded = (points: number) => Math.round(points * 100) / 100;

/** What verdicts are worth: a met goal its weight, another one its partial credit. */
export function scoreOf(goals: readonly Weighed[], verdicts: readonly Judged[]): Score {
  let [points, of, passed] = [0, 0, true];
  for (const { id, level, weight = 1 } of goals) {
    const judged = verdicts.find(({ goal }) => goal === id);
    const isMet = judged?.verdict === 'met';
    points += weight * (isMet ? 1 : (judged?.credit ?? 0));
    of += weight;
    passed &&= isMet || level !== 'required';
  }
  return { points: rounded(points), of: rounded(of), passed };
}

/** Whether points say more than the number of met goals does. */
export function isScored(goals: readonly { readonly weight?: number; readonly partial?: boolean }[]): boolean {
  return goals.some(({ weight = 1, partial }) => weight !== 1 || partial);
}
