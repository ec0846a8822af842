import { agentNotes } from '../agents/files/notes';
import { registerAgents } from '../agents/table';
import { handlers as connectivityHandlers, connectivityReaction } from '../kernel/connectivity';
import type { EventHandler, EventHandlers, EventType } from '../kernel/events';
import type { Reaction } from '../kernel/kernel';
import { setEntry } from '../kernel/records';
import { registerDaemons } from '../machine/daemon';
import { handlers as daemonHandlers, services as daemons } from '../machine/daemons';
import { handlers as powerHandlers } from '../machine/power';
import { registerProgramNotes } from '../machine/program-files';
import { registerServices } from '../machine/service';
import { registerSubsystem } from '../machine/subsystem';
import { handlers as unitHandlers } from '../machine/units';
import { handlers as faultHandlers } from '../network/faults';
import { registerResponders } from '../network/http';
import { steadyMonitorsReaction } from '../pacemaker/executor/steady';
import type { Services } from '../programs/kit/family';
import { approachDeadline } from './deadline';
import { invariantsReaction } from './invariants';

type AnyHandler = EventHandler<EventType>;

const handlersByType = new Map<string, { family: string; handler: AnyHandler }[]>();
const merged: Record<string, AnyHandler> = { 'lab.deadline': approachDeadline };

/** The event handlers of all layers and of the families loaded so far. Grows as families load. */
export const handlers: EventHandlers = merged;

/** The reactions of the families loaded so far. */
export const reactions: Reaction[] = [connectivityReaction, steadyMonitorsReaction, invariantsReaction];
/** The family that each entry of `reactions` belongs to. */
const reactionFamilies = [''];

/** Registers a family's units, daemons, agents and handlers for all simulations. */
export function registerFamily(family: string, services: Services): void {
  registerServices(services.units ?? {});
  registerDaemons(services.daemons ?? {});
  registerResponders(services.responders ?? {});
  registerAgents(services.agents ?? {});
  if (services.subsystem) registerSubsystem(family, services.subsystem);
  // Sorted by family name, not load order, so that a replay gives the same result everywhere.
  for (const reaction of services.reactions ?? []) {
    const at = reactionFamilies.findLastIndex((other) => other <= family) + 1;
    reactionFamilies.splice(at, 0, family);
    reactions.splice(at, 0, reaction);
  }
  for (const [type, handler] of Object.entries(services.handlers ?? {}))
    addHandler(type, family, handler as AnyHandler);
}

/** Several handlers of one event run in order of family name, not load order. */
function addHandler(type: string, family: string, handler: AnyHandler): void {
  const all = [...(handlersByType.get(type) ?? []), { family, handler }].sort((a, b) => (a.family < b.family ? -1 : 1));
  handlersByType.set(type, all);
  setEntry(
    merged,
    type,
    all.length === 1
      ? handler
      : (world, payload, event) => {
          for (const each of all) each.handler(world, payload, event);
        },
  );
}

registerProgramNotes(agentNotes);
registerFamily('', { handlers: { ...connectivityHandlers, ...faultHandlers } });
registerFamily('', { units: daemons, handlers: { ...powerHandlers, ...unitHandlers, ...daemonHandlers } });

/** The daemons of a base installation. */
const boot = import.meta.glob<{ readonly services: Services }>('../programs/*/*/boot.ts', { eager: true });
const booting = Object.entries(boot).map(([path, { services }]) => ({ family: path.split('/')[3] ?? path, services }));
for (const { family, services } of booting.sort((a, b) => (a.family < b.family ? -1 : 1)))
  registerFamily(family, services);
