import { startWorld } from '../lab/worlds/worlds';
import { mustPerform, outputOf, perform } from '../simulation/scripts/perform';
import { stepsOf } from '../simulation/scripts/steps';
import { Simulation } from '../simulation/simulation';
import { withToolSet } from '../simulation/tool-set';
import type { CommandQuestion, Question } from './schema';

export interface Attempt {
  readonly output: string;
  /** Whether the command had the effect that the question asks for. */
  readonly isCorrect: boolean;
}

const SEED = 1;
/** Ends an answer that would never return, such as `ping` without a count. */
const ANSWER_LIMIT_MS = 120_000;
const SETTLE_SECONDS = 5;

/** The machines as a question describes them. `after` names the start world of its chapter. */
export async function prepareQuestion(question: Question, after: string): Promise<Simulation> {
  const world = await startWorld(`after-${question.after ?? after}`, SEED);
  const simulation = Simulation.ofFork(await withToolSet(world, question.tools)).writingThrough();
  await mustPerform(simulation, stepsOf(question.prepare));
  return simulation;
}

/** Runs an answer and judges it by its effect alone, so that every correct spelling passes. */
export async function attempt(simulation: Simulation, question: CommandQuestion, command: string): Promise<Attempt> {
  // No note can appear beside an answer's output.
  simulation.headless();
  const output = outputOf(await simulation.command(question.machine, command, { limit: ANSWER_LIMIT_MS }));
  await perform(simulation, { wait: SETTLE_SECONDS });
  for (const step of stepsOf(question.check)) {
    const results = await perform(simulation, step);
    if (results.some(({ status }) => status !== 0)) return { output, isCorrect: false };
  }
  return { output, isCorrect: true };
}
