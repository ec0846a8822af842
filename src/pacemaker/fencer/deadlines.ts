/** The timers of a fencing request. */
import { cancelEvent, schedule } from '../../kernel/events';
import type { FencingRequest } from '../../world/fencing';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import type { PacemakerMachine } from '../peers';

/** For the offers, the executing node's result, the rest of the plan, and the target's watchdog. */
const DEADLINES = ['answers', 'peer', 'all', 'watchdog'] as const;
export type Deadline = (typeof DEADLINES)[number];

declare module '../../kernel/events' {
  interface EventMap {
    /** One of a fencing request's timers has expired. */
    'fencer.timeout': { machine: string; request: string; of: Deadline };
  }
}

/** A request, with the machine whose fencer coordinates it. */
export interface Coordination {
  readonly world: World;
  readonly machine: PacemakerMachine;
  readonly request: FencingRequest;
}

/** The real fencer's log shows 24 s for a timeout of 20 s. */
export const withMargin = (ms: Millis): Millis => Math.ceil(ms * 1.2);

const keyOf = ({ id }: FencingRequest, of: Deadline): string => `fencer.timeout:${id}:${of}`;

/** Starts a timer, or restarts it if it is running. */
export function setDeadline({ world, machine, request }: Coordination, of: Deadline, ms: Millis): void {
  const payload = { machine: machine.name, request: request.id, of };
  schedule(world, ms, 'fencer.timeout', payload, { machine: machine.name, key: keyOf(request, of) });
}

export function clearDeadlines({ world, request }: Coordination, which: readonly Deadline[] = DEADLINES): void {
  for (const of of which) cancelEvent(world, keyOf(request, of));
}
