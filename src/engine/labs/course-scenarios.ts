import { type Attempt, attempt, prepareQuestion } from '../../course/command-question';
import type { CommandQuestion } from '../../course/schema';
import { type ExplainerFrames, type ExplainerRequest, explainerFrames } from './explainer-frames';

export interface AttemptRequest {
  readonly question: CommandQuestion;
  /** The start world of the question's chapter. */
  readonly after: string;
  readonly command: string;
}

export type ScenarioResponse = { readonly result: ExplainerFrames | Attempt } | { readonly error: string };

async function run(request: ExplainerRequest | AttemptRequest): Promise<ExplainerFrames | Attempt> {
  if ('explainer' in request) return explainerFrames(request);
  const { question, after, command } = request;
  return attempt(await prepareQuestion(question, after), question, command);
}

/** Runs an explainer or the answer to a command question, and replies on the message's port. */
export async function serveScenario({ data, ports: [port] }: MessageEvent<ExplainerRequest | AttemptRequest>) {
  const answer: ScenarioResponse = await run(data).then(
    (result) => ({ result }),
    (error: Error) => ({ error: error.message }),
  );
  port?.postMessage(answer);
}
