import type { World } from '../../world/world';

const ANSWER_LENGTH_MAX = 500;

/** Notes a student's answer to a goal's question, on a draft. */
export function noteAnswer(world: World, goal: string, text: string): void {
  if (world.lab && !world.lab.handedIn)
    world.lab.answers = { ...world.lab.answers, [goal]: text.trim().slice(0, ANSWER_LENGTH_MAX) };
}
