import { entryOf } from '../../kernel/records';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';

/** Whether two worlds differ only in time and running processes. */
export function sameContent(a: World, b: World): boolean {
  if (a === b) return true;
  // A command that changed nothing else is still in the history.
  if (a.history !== b.history) return false;
  if (a.networks !== b.networks || a.faults !== b.faults || a.rack !== b.rack || a.lab !== b.lab) return false;
  const names = Object.keys(a.machines);
  return (
    names.length === Object.keys(b.machines).length &&
    names.every((name) => sameMachine(entryOf(a.machines, name), entryOf(b.machines, name)))
  );
}

const TRANSIENT_FIELDS: readonly (keyof Machine)[] = ['processes', 'nextPid'];

function sameMachine(a: Machine | undefined, b: Machine | undefined): boolean {
  if (a === b || !a || !b) return a === b;
  return (Object.keys({ ...a, ...b }) as (keyof Machine)[]).every(
    (key) => TRANSIENT_FIELDS.includes(key) || a[key] === b[key],
  );
}
