import { DIFFICULTIES, type Difficulty, TOPIC_IDS, type Topic } from '../../../drills/topics';
import type { Attempt } from './attempts';

const RECENT = 5;

interface TopicResult {
  readonly topic: Topic;
  /** The latest finished drills that had a cause of this topic. */
  readonly attempts: readonly Attempt[];
  /** How many of them were solved without hints. */
  readonly unaided: number;
}

const isUnaided = ({ outcome, isHinted }: Attempt) => outcome === 'solved' && !isHinted;

const resultsOf = (all: readonly Attempt[]): TopicResult[] =>
  TOPIC_IDS.map((topic) => {
    const attempts = all
      .filter(({ outcome, causes }) => outcome !== 'open' && causes.some((cause) => cause.topic === topic))
      .slice(-RECENT);
    return { topic, attempts, unaided: attempts.filter(isUnaided).length };
  });

/**
 * The weakest topic, where an untried one ranks between failure and success. The difficulty rises after a drill that was
 * solved without hints, and falls after one that was given up. An untried topic begins at the level of the latest drill,
 * or one below if that took help.
 */
export function suggestionOf(all: readonly Attempt[]): { topic: Topic; difficulty: Difficulty } {
  const strength = ({ attempts, unaided }: TopicResult) => (unaided + 1) / (attempts.length + 2);
  const { topic, attempts } = resultsOf(all).reduce((weakest, next) =>
    strength(next) < strength(weakest) ? next : weakest,
  );
  const last = attempts.at(-1) ?? all.findLast(({ outcome }) => outcome !== 'open');
  const isTried = attempts.length > 0;
  const step = !last ? 0 : isUnaided(last) ? Number(isTried) : isTried && last.outcome === 'solved' ? 0 : -1;
  const level = DIFFICULTIES.indexOf(last?.difficulty ?? 'beginner') + step;
  return { topic, difficulty: DIFFICULTIES[level] ?? last?.difficulty ?? 'beginner' };
}

/** What will be suggested once the drill `lab` is solved. */
export const suggestionAfter = (all: readonly Attempt[], lab: string): ReturnType<typeof suggestionOf> =>
  suggestionOf(all.map((each) => (each.lab === lab ? { ...each, outcome: 'solved' } : each)));
