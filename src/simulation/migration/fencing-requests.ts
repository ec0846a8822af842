import { planFencing } from '../../pacemaker/fencer/plan';
import { levelsFor } from '../../pacemaker/fencer/topology';
import type { PacemakerMachine } from '../../pacemaker/peers';
import type { FencingOffer, FencingOutcome, FencingRequest, FencingState, FencingStep } from '../../world/fencing';
import type { World } from '../../world/world';
import { mapFencers } from './fencers';

/** A request as releases up to 0.12 stored it. */
interface OldRequest extends Omit<FencingRequest, 'offers' | 'plan' | 'attempts' | 'state'> {
  phase: 'asked' | 'off' | 'on';
  /** The best first. */
  answers: FencingOffer[];
  level: number | null;
  /** The devices that this phase of the level has not finished. */
  left: string[];
  /** `MACHINE`, or `MACHINE DEVICE` with levels. */
  tried: string[];
  executor: string | null;
  last: FencingOutcome | null;
  ended?: true;
}

/** Gives each fencing in progress its plan and state. Its timers, messages and agents go on as they are. */
export function migrateFencingRequests(world: World): World {
  return mapFencers(world, (fencer, owner) => {
    const stored: (FencingRequest | OldRequest)[] = fencer.requests;
    if (stored.every((request) => 'plan' in request)) return fencer;
    const requests = stored.map((request) => ('plan' in request ? request : converted(world, owner, request)));
    return { ...fencer, requests };
  });
}

function converted(world: World, owner: PacemakerMachine, old: OldRequest): FencingRequest {
  const { phase, answers, level, left, tried, executor: _executor, last: _last, ended: _ended, ...kept } = old;
  const action = phase === 'asked' ? old.action : phase;
  const stepWith = (device?: string): FencingStep =>
    device === undefined ? { kind: 'any', action } : { kind: phase === 'on' ? 'restore' : 'level', action, device };

  const [current = [], ...later] = planFencing(old.action, levelsFor(owner, old.target)?.slice(level ?? 0) ?? []);
  const restoring = phase === 'off' ? current.filter(({ kind }) => kind === 'restore') : [];
  const plan = level === null ? [[stepWith()]] : [[...left.map(stepWith), ...restoring], ...later];

  const attempts = tried.map((entry) => {
    const [machine = '', device] = entry.split(' ');
    return { machine, step: stepWith(device) };
  });
  return { ...kept, offers: answers.toReversed(), plan, attempts, state: stateOf(world, old) };
}

function stateOf(world: World, { id, ended, executor, last, level }: OldRequest): FencingState {
  if (ended) return { kind: 'ended' };
  if (world.queue.some(({ key }) => key === `fencer.timeout:${id}:watchdog`)) return { kind: 'watchdog' };
  if (executor !== null) return { kind: 'executing', machine: executor };
  return { kind: 'choosing', failure: level === null ? last : null };
}
