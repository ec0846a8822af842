import { scaledTo } from '../../lab/grading/grade';
import { rounded, type Score, type TopicScore } from '../../lab/grading/score';

interface Scored {
  readonly score: Score;
  readonly examPoints: number;
  readonly topics?: readonly TopicScore[];
}

/** The same shares of a lab that has `total` points. */
export function scaledResult<Result extends Scored>(result: Result, total: number): Result {
  const scaled = (earned: number) => rounded((earned * total) / (result.score.of || 1));
  return {
    ...result,
    score: scaledTo(result.score, total),
    examPoints: scaled(result.examPoints),
    topics: result.topics?.map((topic) => ({ ...topic, points: scaled(topic.points), of: scaled(topic.of) })),
  };
}
