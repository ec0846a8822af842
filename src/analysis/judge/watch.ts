/** What people are told of a run. Unlike a grade, it counts what the administrator has deleted or disabled. */
import type { World } from '../../world/world';
import { type Availability, nextAvailability } from './availability';
import { defaultPort } from './listeners';
import { type AddressState, type Observation, type Options, observe, type ServiceState } from './observe';
import { roleOn } from './roles';

/** What clients are tried on: some services' members, and whether any port is asked. */
interface Scope {
  readonly members: readonly string[];
  /** The members, and the disabled ends of their groups. */
  readonly configured: readonly string[];
  readonly hasPort: boolean;
}

function scopeOf({ services }: Observation, ids: readonly string[], answers: AddressState['answers']): Scope {
  const meant = services.filter(({ service }) => ids.includes(service.id) && !service.isDisabled);
  return {
    members: meant.flatMap(({ service }) => service.primitives.map(({ id }) => id)),
    configured: meant.flatMap(({ service }) => [...service.primitives, ...service.disabled].map(({ id }) => id)),
    hasPort: answers.some(({ port }) => port !== null),
  };
}

function scopeOfService(observation: Observation, id: string): Scope {
  const answers = observation.addresses.flatMap((each) => each.answers.filter(({ service }) => service === id));
  return scopeOf(observation, [id], answers);
}

const scopeOfAddress = (observation: Observation, { owner, answers }: AddressState): Scope =>
  scopeOf(observation, [owner, ...answers.map(({ service }) => service)], answers);

/** An outage is no recovery if it ends because the failing part is no longer asked for, or can't be asked. */
function withoutFalseRecovery<State extends Availability>(
  state: State,
  earlier: State,
  [was, is]: readonly [Scope, Scope],
  { now }: World,
): State {
  const hasShrunk =
    was.members.some((id) => !is.members.includes(id)) || was.configured.some((id) => !is.configured.includes(id));
  const isUnresolved = (was.hasPort && !is.hasPort) || (state.isUp && (hasShrunk || state.isUnverified));
  if (!isUnresolved) return state;

  const { outages } = nextAvailability(earlier, true, now);
  return {
    ...state,
    downSince: null,
    outages: outages.map((outage) => (outage === outages.at(-1) ? { ...outage, isUnresolved } : outage)),
  };
}

/** The judge excuses the disabled end of a group. Clients don't, if it has the address or the server that they need. */
function cutOffMember({ service }: ServiceState, { addresses }: Observation, world: World): string | undefined {
  const isAnswered = addresses.some(
    ({ isUp, owner, answers }) => isUp && (owner === service.id || answers.some((each) => each.service === service.id)),
  );
  if (isAnswered) return undefined;

  // In maintenance mode, a disabled member goes on running.
  const isRunning = (id: string) => Object.values(world.machines).some((machine) => roleOn(machine, id));
  return service.disabled.find(({ id, type, address }) => (address || defaultPort(type)) && !isRunning(id))?.id;
}

const hasOutage = ({ downSince }: Availability) => downSince !== null;

/** Like `observe`, but for display. */
export function watch(world: World, before?: Observation, options?: Pick<Options, 'needsWrites'>): Observation {
  const after = observe(world, before, { ...options, awaitsProbes: true });
  if (after.services === before?.services) return after;

  const services = after.services.map((state): ServiceState => {
    const { id } = state.service;
    const earlier = before?.services.find((each) => each.service.id === id);
    const resource = cutOffMember(state, after, world);
    if (resource !== undefined) {
      const problem = state.problem ?? ({ kind: 'not-running', resource } as const);
      return { ...state, problem, ...nextAvailability(earlier, false, world.now) };
    }
    if (!before || !earlier || !hasOutage(earlier)) return state;

    return withoutFalseRecovery(state, earlier, [scopeOfService(before, id), scopeOfService(after, id)], world);
  });
  const addresses = after.addresses.map((state) => {
    const earlier = before?.addresses.find((each) => each.address === state.address && hasOutage(each));
    if (!before || !earlier) return state;

    return withoutFalseRecovery(state, earlier, [scopeOfAddress(before, earlier), scopeOfAddress(after, state)], world);
  });
  return { ...after, services, addresses };
}
