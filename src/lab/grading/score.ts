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

/** A trial of the exam that counts. */
export interface WeightedTrial {
  readonly id: string;
  readonly weight: number;
}

interface ExamGrade {
  readonly faults: readonly { readonly id: string; readonly verdict: string }[];
}

export interface Score {
  readonly points: number;
  readonly of: number;
  /** Every required goal is met, and every trial that counts is passed. */
  readonly passed: boolean;
}

const rounded = (points: number) => Math.round(points * 100) / 100;

/** A met goal earns its weight, and an unmet one its partial credit. A trial earns nothing while a required goal is open. */
export function scoreOf(
  goals: readonly WeightedGoal[],
  verdicts: readonly GoalGrade[],
  trials: readonly WeightedTrial[] = [],
  exam: ExamGrade | null = null,
): Score {
  let [points, of, passed] = [0, 0, true];
  for (const { id, level, weight = 1 } of goals) {
    const graded = verdicts.find(({ goal }) => goal === id);
    const isMet = graded?.verdict === 'met';
    points += weight * (isMet ? 1 : (graded?.credit ?? 0));
    of += weight;
    passed &&= isMet || level !== 'required';
  }
  const results = passed && exam ? exam.faults : [];
  for (const { id, weight } of trials) {
    const isPassed = results.some((result) => result.id === id && result.verdict === 'passed');
    points += isPassed ? weight : 0;
    of += weight;
    passed &&= isPassed;
  }
  return { points: rounded(points), of: rounded(of), passed };
}

/** Whether the lab uses weights or partial credit, so that points add something to the count of met goals. */
export function isScored(
  goals: readonly { readonly weight?: number; readonly partial?: boolean; readonly guard?: boolean }[],
): boolean {
  return goals.some(({ weight = 1, partial, guard }) => weight !== (guard ? 0 : 1) || partial);
}
