/** Ranks the nodes that could execute a step of a fencing. */
import type { FencingOffer, FencingRequest, FencingStep, OfferedDevice } from '../../world/fencing';
import type { Millis } from '../../world/time';
import { actionTimeout, delayRange } from './limits';
import { isUsedBy } from './plan';

export interface Candidate {
  readonly machine: string;
  /** The node is known to reach the device and is not the target, so that no better offer can come. */
  readonly isIdeal: boolean;
  /** The longest that its devices may take, with their delays. */
  readonly needsMs: Millis;
}

/** The nodes that offered a device for the step and have not tried it yet, best first. */
export function candidatesFor(request: FencingRequest, step: FencingStep): Candidate[] {
  const rated = request.offers.flatMap((offer, arrival) => {
    const devices = usableDevices(request, step, offer);
    if (devices.length === 0) return [];

    const isTarget = offer.machine === request.targetMachine;
    const isIdeal = !isTarget && devices.some(({ hasResponded }) => hasResponded);
    const needsMs = devices.reduce((sum, device) => sum + longestRun(request, step, device), 0);
    const trust = Number(isIdeal) - Number(isTarget);
    return { machine: offer.machine, isIdeal, needsMs, trust, breadth: offer.devices.length, arrival };
  });
  return rated.sort((a, b) => b.trust - a.trust || b.breadth - a.breadth || b.arrival - a.arrival);
}

/** The longest that a device may take for a step. Every step is allowed the delay of the requested action. */
function longestRun(request: FencingRequest, step: FencingStep, { configuration }: OfferedDevice): Millis {
  const delayMs = request.delayMs === null ? 0 : delayRange(configuration, request.action, request.target).most;
  return delayMs + (actionTimeout(configuration, step.action) ?? request.timeoutMs);
}

function usableDevices(request: FencingRequest, step: FencingStep, { machine, devices }: FencingOffer) {
  // A target that is off cannot turn itself on.
  if (step.kind === 'restore' && machine === request.targetMachine) return [];

  const earlier = request.attempts.filter((each) => each.machine === machine && each.step.action === step.action);
  return devices.filter(({ id }) => isUsedBy(step, id) && !earlier.some((each) => isUsedBy(each.step, id)));
}
