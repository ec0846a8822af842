import type { Translated } from '../../text/translated';

interface WeightedGoal {
  readonly id: string;
  readonly level: 'required' | 'extended';
  readonly weight?: number;
  readonly penalty?: number;
  readonly minimumLoss?: number;
  readonly topic?: string;
}

export interface Topic {
  readonly id: string;
  readonly title: Translated;
}

export type TopicScore = Topic & Pick<Score, 'points' | 'of'>;

interface GoalGrade {
  readonly goal: string;
  readonly verdict: string;
  readonly credit?: number;
}

/** A trial of the exam that counts. */
export interface WeightedTrial {
  readonly id: string;
  readonly weight: number;
  readonly penalty?: number;
}

interface ExamGrade {
  readonly faults: readonly { readonly id: string; readonly verdict: string; readonly isUnneeded?: true }[];
}

export interface Score {
  readonly points: number;
  readonly of: number;
  /** Every required goal is met, and the pass mark is reached or, without one, every trial that counts is passed. */
  readonly passed: boolean;
}

export const rounded = (points: number) => Math.round(points * 100) / 100;

/** A met goal earns its weight, and an unmet one its partial credit. A trial earns nothing while a required goal is open. */
export function scoreOf(
  goals: readonly WeightedGoal[],
  verdicts: readonly GoalGrade[],
  trials: readonly WeightedTrial[] = [],
  exam: ExamGrade | null = null,
  passMark?: number,
): Score {
  let [points, of, passed] = [0, 0, true];
  let percentLost = 0;
  let leastLost = 0;
  for (const { id, level, weight = 1, penalty = 0, minimumLoss = 0 } of goals) {
    const graded = verdicts.find(({ goal }) => goal === id);
    const isMet = graded?.verdict === 'met';
    points += weight * (isMet ? 1 : (graded?.credit ?? 0));
    of += weight;
    passed &&= isMet || level !== 'required';
    if (isMet) continue;

    percentLost = Math.max(percentLost, penalty);
    leastLost = Math.max(leastLost, minimumLoss);
  }
  const results = passed && exam ? exam.faults : [];
  const passOf = (id: string) => results.find((result) => result.id === id && result.verdict === 'passed');
  // A design may lack a part because it is sound without it, or because it is unfinished. Only the other trials can tell.
  const isSound = trials.every(({ id }) => passOf(id)) && trials.some(({ id }) => !passOf(id)?.isUnneeded);
  for (const { id, weight, penalty = 0 } of trials) {
    const pass = passOf(id);
    const isPassed = pass !== undefined && (isSound || !pass.isUnneeded);
    points += isPassed ? weight : 0;
    of += weight;
    // A test that was stored before the lab gained this trial still stands.
    const isNewer = weight === 0 && results.length > 0 && !results.some((result) => result.id === id);
    passed &&= isPassed || isNewer || passMark !== undefined;

    // If only a failure cost points, untested work would have the best score.
    if (!isPassed && !isNewer) percentLost = Math.max(percentLost, penalty);
  }
  points *= 1 - percentLost / 100;
  points = Math.min(points, Math.max(0, of - leastLost));
  passed &&= rounded(points) >= rounded((of * (passMark ?? 0)) / 100);
  return { points: rounded(points), of: rounded(of), passed };
}

export function topicScores(
  { goals, topics = [] }: { readonly goals: readonly WeightedGoal[]; readonly topics?: readonly Topic[] },
  verdicts: readonly GoalGrade[],
): TopicScore[] {
  return topics.map(({ id, title }) => {
    const own = goals.filter(({ topic }) => topic === id).map((goal) => ({ ...goal, penalty: 0, minimumLoss: 0 }));
    const { points, of } = scoreOf(own, verdicts);
    return { id, title, points, of };
  });
}

/** Whether the lab uses weights or partial credit, so that points add something to the count of met goals. */
export function isScored(
  goals: readonly { readonly weight?: number; readonly partial?: boolean; readonly guard?: boolean }[],
): boolean {
  return goals.some(({ weight = 1, partial, guard }) => weight !== (guard ? 0 : 1) || partial);
}

interface CountedGoal {
  readonly weight?: number;
  readonly guard?: boolean;
  readonly latent?: boolean;
  readonly level?: string;
  readonly question?: unknown;
}

/**
 * The goals in "3 of 4". A guard without points holds from the start, and is no achievement. An optional prediction
 * without points may be wrong for good, and mustn't make the lab look unfinished. In a lab of nothing but guards, the
 * latent ones stand for its test.
 */
export function countedGoals<Goal extends CountedGoal>(goals: readonly Goal[]): Goal[] {
  const counted = goals.filter(
    ({ guard, weight, level, question }) => Boolean(weight) || !(guard || (question && level !== 'required')),
  );
  return counted.length > 0 ? counted : goals.filter(({ latent }) => latent);
}

/** How many of the counted goals are met. A latent guard is met from the start, so it waits for the test. */
export const metCount = (
  goals: readonly (CountedGoal & { readonly id: string })[],
  verdicts: readonly GoalGrade[],
  isTestPassed: boolean,
): number =>
  countedGoals(goals)
    .filter(({ guard, latent }) => isTestPassed || !(guard && latent))
    .filter(({ id }) => verdicts.some(({ goal, verdict }) => goal === id && verdict === 'met')).length;

/** Orders a browser's results before any replay, to decide which to keep and send. It is stored with them. */
export const rankOf = ({ passed, points, of }: Score): number => Number(passed) + points / (of || 1);

/** Whether a result of this rank makes one of the `other` unnecessary. A complete one may have the smaller share. */
export const covers = (rank: number, other: number): boolean =>
  rank >= other && (rank < 1 || other >= 1 || rank - 1 >= other);
