import { configuredName } from '../servers/iscsid/settings';
import { sessionsOf } from '../servers/iscsid/state';
import { samePath } from '../servers/lio/reservations';
import type { Registration } from '../world/lio';
import type { World } from '../world/world';
import type { KeyView } from './disk-view';

/** A machine that is off or logged out has no session, but still has its initiator name. */
function ownerOf(world: World, registration: Registration): string {
  const machines = Object.values(world.machines);
  const named = machines.filter((machine) => configuredName(machine).toLowerCase() === registration.initiator);
  const owner =
    machines.find((machine) => sessionsOf(machine).some((session) => samePath(registration, session))) ??
    (named.length === 1 ? named[0] : undefined);
  return owner?.name ?? registration.initiator;
}

/** A key that is registered on several paths is listed once. */
export function keysOf(world: World, registrations: readonly Registration[]): KeyView[] {
  const keys = new Map<string, KeyView>();
  for (const registration of registrations) {
    const { key, holder } = registration;
    const owner = ownerOf(world, registration);
    const id = `${owner} ${key}`;
    keys.set(id, { key, owner, holdsReservation: holder ?? keys.get(id)?.holdsReservation ?? false });
  }
  return [...keys.values()];
}
