import { entryOf } from '../../../kernel/records';
import type { World } from '../../../world/world';
import { topicOf } from '../fact';
import { effectsBetween } from '../facts';
import type { Change } from './change';
import { cibChanges } from './cib';
import { diskChanges } from './disks';
import { machineFieldChanges, worldFieldChanges } from './fields';
import { fileChanges } from './files';
import { isHarmlessFact } from './harmless';
import { volumesOf } from './volumes';

const factChanges = (before: World, after: World): Change[] =>
  effectsBetween(before, after)
    .filter((effect) => topicOf(effect.key) !== 'file' && !isHarmlessFact(effect, before))
    .map((effect) => ({ ...effect, id: `${effect.subject} ${effect.key}`, part: 'fact', topics: [] }));

function* machineChanges(before: World, after: World): Iterable<Change> {
  for (const machine of Object.values(after.machines)) {
    const old = entryOf(before.machines, machine.name);
    if (!old || old === machine) continue;

    yield* fileChanges({ tree: old, machine: old }, { tree: machine, machine });
    yield* machineFieldChanges(old, machine);
  }
}

/** Every difference between two worlds, except for those of harmless.ts. */
export const lastingChanges = (before: World, after: World): Change[] => [
  ...factChanges(before, after),
  ...machineChanges(before, after),
  ...[...volumesOf(after)].flatMap(([id, volume]) => [...fileChanges(volumesOf(before).get(id), volume)]),
  ...diskChanges(before, after),
  ...cibChanges(before, after),
  ...worldFieldChanges(before, after),
];
