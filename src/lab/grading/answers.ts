import type { World } from '../../world/world';

const ANSWER_LENGTH_MAX = 500;

/** Records a student's answer in a draft world. Ignored once the time limit has passed. */
export function recordAnswer(world: World, goal: string, text: string): void {
  if (world.lab && !world.lab.handedIn)
    world.lab.answers = { ...world.lab.answers, [goal]: text.trim().slice(0, ANSWER_LENGTH_MAX) };
}
