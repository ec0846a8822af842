import { registerAgents } from '../agents/table';
import { handlers as connectivityHandlers, connectivityReaction } from '../kernel/connectivity';
import type { EventHandler, EventHandlers, EventType } from '../kernel/events';
import type { Reaction } from '../kernel/kernel';
import { registerDaemons } from '../machine/daemon';
import { handlers as daemonHandlers, services as daemons } from '../machine/daemons';
import { handlers as powerHandlers } from '../machine/power';
import { registerServices } from '../machine/service';
import { registerSubsystem } from '../machine/subsystem';
import { handlers as unitHandlers } from '../machine/units';
import { handlers as faultHandlers } from '../network/faults';
import { registerResponders } from '../network/http';
import type { Services } from '../programs/kit/family';
import { approachDeadline } from './deadline';

type AnyHandler = EventHandler<EventType>;

const heard = new Map<string, { family: string; handler: AnyHandler }[]>();
const joined: Record<string, AnyHandler> = { 'lab.deadline': approachDeadline };

/** Event handlers of all layers and of the families that were loaded so far: it grows, and never changes what is there. */
export const handlers: EventHandlers = joined;

/** What follows at once from changes; it grows likewise. */
export const reactions: Reaction[] = [connectivityReaction];
/** The family of each. */
const reacting = [''];

/** Makes what a family runs on machines part of every simulation. */
export function joinServices(family: string, services: Services): void {
  registerServices(services.units ?? {});
  registerDaemons(services.daemons ?? {});
  registerResponders(services.responders ?? {});
  registerAgents(services.agents ?? {});
  if (services.subsystem) registerSubsystem(family, services.subsystem);
  // In the order of the families' names, whichever was loaded first: a replay elsewhere must come out the same.
  for (const reaction of services.reactions ?? []) {
    const at = reacting.findLastIndex((other) => other <= family) + 1;
    reacting.splice(at, 0, family);
    reactions.splice(at, 0, reaction);
  }
  for (const [type, handler] of Object.entries(services.handlers ?? {})) hear(type, family, handler as AnyHandler);
}

/** Several families may hear one event: always in the order of their names, whichever was loaded first. */
function hear(type: string, family: string, handler: AnyHandler): void {
  const all = [...(heard.get(type) ?? []), { family, handler }].sort((a, b) => (a.family < b.family ? -1 : 1));
  heard.set(type, all);
  joined[type] =
    all.length === 1
      ? handler
      : (world, payload, event) => {
          for (const each of all) each.handler(world, payload, event);
        };
}

joinServices('', { handlers: { ...connectivityHandlers, ...faultHandlers } });
joinServices('', { units: daemons, handlers: { ...powerHandlers, ...unitHandlers, ...daemonHandlers } });

/** The daemons of a fresh installation. */
const boot = import.meta.glob<{ readonly services: Services }>('../programs/*/*/boot.ts', { eager: true });
const booting = Object.entries(boot).map(([path, { services }]) => ({ family: path.split('/')[3] ?? path, services }));
for (const { family, services } of booting.sort((a, b) => (a.family < b.family ? -1 : 1)))
  joinServices(family, services);
