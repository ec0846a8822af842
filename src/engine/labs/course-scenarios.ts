import { type Attempt, attempt, prepareQuestion } from '../../course/command-question';
import type { CommandQuestion } from '../../course/schema';
import { type HomeRecordings, recordHomeExperiment } from '../figures/record';
import { fetchPrebuilt } from '../worlds/prebuilt-worlds';
import { explainerFrames } from './explainer-frames';

export interface AttemptRequest {
  readonly question: CommandQuestion;
  /** The start world of the question's chapter. */
  readonly after: string;
  readonly command: string;
}

/** Simulates the course's explainers, the home page's experiment and the answers to command questions. */
export const scenarios = {
  explainerFrames,
  homeRecordings: async () => (await fetchPrebuilt<HomeRecordings>('figure/home')) ?? recordHomeExperiment(),
  attempt: async ({ question, after, command }: AttemptRequest): Promise<Attempt> =>
    attempt(await prepareQuestion(question, after), question, command),
};
