import type { Responder } from '../network/http';
import type { Arrival } from '../network/reach';
import type { World } from '../world/world';
import { isListenerSuspended } from './process-records';

/** Whether the kernel has accepted the connection for a server that is suspended. */
export const isStalled = (world: World, way: Arrival, server: Responder | undefined, port: number): boolean =>
  !!server?.isSingleProcess && isListenerSuspended(world.machines[way.machine], port);
