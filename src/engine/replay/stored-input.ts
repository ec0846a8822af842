/** Turns what a log of an earlier release holds into today's forms. */
import { migrateWorld } from '../../simulation/migration/migrate-world';
import type { World } from '../../world/world';
import { type Branch, type Entry, type InputAction, type Moment, releaseOf } from './input-log';

/** Releases before 2.0.0 logged it outside labs, when the user dropped a world's earlier behaviour. */
export const RETIRED_KIND = 'current-behaviour';

/** Does nothing outside labs. An entry can't be left out: it carries time and cues, and journals count their entries. */
const NO_ACTION: InputAction = { kind: 'withhold' };

export function readAction(action: InputAction | { readonly kind: typeof RETIRED_KIND }): InputAction {
  return action.kind === RETIRED_KIND ? NO_ACTION : action;
}

export function readEntry(entry: Entry): Entry {
  const deed = readAction(entry.deed);
  return deed === entry.deed ? entry : { ...entry, deed };
}

/** The world from a file in which `branch` began. */
export const readWorld = (world: World, branch: Branch): World => migrateWorld(world, releaseOf(branch));

export function readMoment(moment: Moment): Moment {
  const { branch } = moment;
  const origin = 'from' in branch.origin ? { ...branch.origin, from: readMoment(branch.origin.from) } : branch.origin;
  return { ...moment, branch: { ...branch, origin, entries: branch.entries.map(readEntry) } };
}
