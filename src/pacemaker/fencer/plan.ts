/** The plan of a fencing request: its steps, and what follows from each way in which a step can end. */
import type { FencingAction, FencingPlan, FencingRequest, FencingStep } from '../../world/fencing';

/** Plans a fencing through the target's levels. Without levels, any device will do. */
export function planFencing(action: FencingAction, levels: readonly string[][] | null): FencingPlan {
  if (levels === null) return [[{ kind: 'any', action }]];

  // A level without devices would succeed without having fenced anything.
  return levels.filter((devices) => devices.length > 0).map((devices) => planLevel(action, devices));
}

function planLevel(action: FencingAction, devices: readonly string[]): FencingStep[] {
  if (action !== 'reboot' || devices.length === 1) return devices.map((device) => ({ kind: 'level', action, device }));

  // A server with two power supplies would survive if they were rebooted one after the other.
  return [
    ...devices.map((device): FencingStep => ({ kind: 'level', action: 'off', device })),
    ...devices.map((device): FencingStep => ({ kind: 'restore', action: 'on', device })),
  ];
}

/** Adds to every level of an unfencing those of `devices` that it lacks. */
export function withUnfencing(plan: FencingPlan, devices: readonly string[]): FencingPlan {
  return plan.map((steps) => {
    const missing = devices.filter((id) => !steps.some((step) => isUsedBy(step, id)));
    return [...steps, ...planLevel('on', missing)];
  });
}

/** Leaves `devices` off after a reboot. The current step is kept, since it may be running. */
export function withoutRestoring(plan: FencingPlan, devices: readonly string[]): FencingPlan {
  const isDropped = (step: FencingStep) => step.kind === 'restore' && devices.some((id) => isUsedBy(step, id));
  return plan.map((steps) => steps.filter((step, at) => at === 0 || !isDropped(step)));
}

export const isUsedBy = (step: FencingStep, device: string): boolean => step.kind === 'any' || step.device === device;

export const currentStep = ({ plan }: FencingRequest): FencingStep | undefined => plan[0]?.[0];

/** The action in progress, which is `off` or `on` during a reboot through several devices. */
export const currentAction = (request: FencingRequest): FencingAction => (currentStep(request) ?? request).action;

/**
 * How a step ended. The first three are the agent's results. `silent`: the executing node did not report in time.
 * `unserved`: no node is left that could execute it.
 */
export type StepEnd = 'succeeded' | 'failed' | 'timedOut' | 'silent' | 'unserved';

/** What is tried next: the level's next step, the same step on another node, or the next level. */
const NEXT: Record<FencingStep['kind'], Record<StepEnd, 'step' | 'node' | 'level'>> = {
  any: { succeeded: 'step', failed: 'node', timedOut: 'level', silent: 'node', unserved: 'level' },
  level: { succeeded: 'step', failed: 'level', timedOut: 'level', silent: 'node', unserved: 'level' },
  restore: { succeeded: 'step', failed: 'step', timedOut: 'step', silent: 'node', unserved: 'step' },
};

/** What remains of a plan after its current step has ended, or the word for why nothing else remains. */
export function planAfter(plan: FencingPlan, end: StepEnd): FencingPlan | 'repeat' | 'fulfilled' | 'exhausted' {
  const [[step, ...laterSteps] = [], ...laterLevels] = plan;
  switch (step ? NEXT[step.kind][end] : 'level') {
    case 'node':
      return 'repeat';
    case 'step':
      return laterSteps.length > 0 ? [laterSteps, ...laterLevels] : 'fulfilled';
    case 'level':
      return laterLevels.length > 0 ? laterLevels : 'exhausted';
  }
}
