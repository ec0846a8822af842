interface WeightedGoal {
  readonly id: string;
  readonly level: 'required' | 'extended';
  readonly weight?: number;
}

interface GoalGrade {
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

/** A met goal earns its weight, and an unmet one its partial credit. */
export function scoreOf(goals: readonly WeightedGoal[], verdicts: readonly GoalGrade[]): Score {
  let [points, of, passed] = [0, 0, true];
  for (const { id, level, weight = 1 } of goals) {
    const graded = verdicts.find(({ goal }) => goal === id);
    const isMet = graded?.verdict === 'met';
    points += weight * (isMet ? 1 : (graded?.credit ?? 0));
    of += weight;
    passed &&= isMet || level !== 'required';
  }
  return { points: rounded(points), of: rounded(of), passed };
}

/** Whether the lab uses weights or partial credit, so that points add something to the count of met goals. */
export function isScored(goals: readonly { readonly weight?: number; readonly partial?: boolean }[]): boolean {
  return goals.some(({ weight = 1, partial }) => weight !== 1 || partial);
}
