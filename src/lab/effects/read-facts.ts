import { weakMemoize } from '../../kernel/memoize';
import { entryOf } from '../../kernel/records';
import type { World } from '../../world/world';
import { clusterEffects, clusterReadings } from './cluster';
import { type Effect, type Fact, topicOf } from './fact';
import { machineEffects, machineReading, machineReadings } from './machine';
import { withManagement } from './managed';

/** One fact. What is absent is false. */
export function factOf(world: World, subject: string, key: string): Fact {
  const machine = entryOf(world.machines, subject);
  const reading = machine
    ? machineReading(world, machine, key)
    : clusterReadings(world, subject).find((each) => each.key === key);

  return withManagement({ subject, ...(reading ?? { key, now: false, boot: false }) }, world);
}

/** A subject's facts whose keys begin with the word `topic`. Files are not listed. */
export function factsOf(world: World, subject: string, topic: string): Fact[] {
  const machine = entryOf(world.machines, subject);
  const readings = machine
    ? machineReadings(world, machine, topic)
    : clusterReadings(world, subject).filter(({ key }) => topicOf(key) === topic);

  return readings.map((reading) => withManagement({ subject, ...reading }, world));
}

function compare(before: World, after: World): Effect[] {
  const ofMachines = Object.values(after.machines).flatMap((machine) => machineEffects(before, after, machine));
  // A change to the boot alone is the administrator's, such as taking a cluster's file system out of /etc/fstab.
  const marked = ofMachines.map((effect) =>
    effect.now === effect.was.now ? effect : withManagement(effect, before, after),
  );

  return [...clusterEffects(before, after), ...marked];
}

const known = weakMemoize((_after: World) => new WeakMap<World, readonly Effect[]>());

/** Every fact that differs between two worlds. It costs little for what they share. */
export function effectsBetween(before: World, after: World): readonly Effect[] {
  const effects = known(after).get(before) ?? compare(before, after);
  known(after).set(before, effects);
  return effects;
}
