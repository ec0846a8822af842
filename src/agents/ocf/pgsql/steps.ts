import type { AgentCall } from '../../../pacemaker/executor/agent';
import { DONE, type Outcome } from '../database';

export const AGAIN = { again: 1000 };
/** A success that, unlike `DONE`, skips the remaining steps. */
export const NOTHING_TO_DO: Outcome = { ...DONE };

/** A part of an action. It goes on to the next by returning nothing or `DONE`. `isFirst`: it has not asked to wait yet. */
export type Step = (call: AgentCall, isFirst: boolean) => Outcome | void;

/** Runs steps in order, and resumes at the one that asked to wait. */
export function runSteps(call: AgentCall, steps: readonly Step[]): Outcome {
  const waiting = Number(call.scratch.step ?? -1);
  for (const [at, step] of steps.entries()) {
    const outcome = at < waiting ? DONE : (step(call, at !== waiting) ?? DONE);
    if ('again' in outcome) call.scratch.step = String(at);
    if (outcome !== DONE) return outcome;
  }
  return DONE;
}
