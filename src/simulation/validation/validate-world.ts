import { entryOf } from '../../kernel/records';
import { toolsField } from '../../kernel/tool-set';
import type { PendingEvent } from '../../world/event';
import type { World } from '../../world/world';
import { SavedWorldError } from '../saved-world';
import { missingPart } from './references';
import { findMismatch, type Schema } from './shape';
import generated from './world-schema.json';

/** Generated from the types of `World` and `EventMap` by tools/world-schema.ts. */
const { types, events } = generated as unknown as Record<'types' | 'events', Schema>;

/** Dates are printed with four digits for the year. */
const LAST_DATE = Date.UTC(9999, 11, 31);

/**
 * Checks a world from a file in full: the shape of every part, then what types cannot express. Throws SavedWorldError.
 * The browser's own saved world gets only the quick check of `parseWorld`, because the first prompt waits for it.
 */
export function validateWorld(world: World): void {
  checkShape(world, 'World', []);
  checkConsistency(world, '');
  if (world.lab?.handedIn) checkConsistency(world.lab.handedIn, 'lab.handedIn.');
  if (world.lab?.begun) checkConsistency(world.lab.begun, 'lab.begun.');
}

function checkShape(value: unknown, shape: Schema[string], at: readonly string[]): void {
  const mismatch = findMismatch(value, shape, types);
  if (mismatch) throw new SavedWorldError('shape', `${[...at, ...mismatch.path].join('.')} ${mismatch.problem}`);
}

function checkConsistency(world: World, prefix: string): void {
  const { now, epoch, random, sequence, machines } = world;
  const damaged = (problem: string) => new SavedWorldError('shape', prefix + problem);
  checkTime(`${prefix}epoch`, epoch, 0, LAST_DATE);
  checkTime(`${prefix}now`, now, 0, LAST_DATE - epoch);
  if (!Number.isSafeInteger(sequence) || sequence < 0) throw damaged('sequence should be a whole number');
  if (!random.every(Number.isInteger) || random.every((word) => word === 0))
    throw damaged('random is not a state of the random generator');
  if (world.tools !== toolsField(world.tools).tools) throw damaged('tools should be "current", or be left out');
  if (Object.keys(machines).length === 0) throw damaged('machines is empty');
  for (const [name, machine] of Object.entries(machines)) {
    if (machine.name !== name) throw damaged(`machines.${name}.name should be "${name}"`);
    checkTime(`${prefix}machines.${name}.bootedAt`, machine.bootedAt, -epoch, now);
    checkTime(`${prefix}machines.${name}.bootMs`, machine.bootMs, 0, LAST_DATE);
    for (const [index, event] of (machine.frozen ?? []).entries())
      checkPayload(event, `${prefix}machines.${name}.frozen.${index}`);
  }
  let previous = now;
  for (const [index, event] of world.queue.entries()) {
    checkTime(`${prefix}queue.${index}.time`, event.time, previous, Number.MAX_VALUE);
    checkPayload(event, `${prefix}queue.${index}`);
    previous = event.time;
  }
  const missing = missingPart(world);
  if (missing !== null) throw damaged(missing);
}

function checkTime(path: string, time: number, earliest: number, latest: number): void {
  if (!Number.isInteger(time)) throw new SavedWorldError('time', `${path} is ${time}, not a whole number of ms`);
  if (time < earliest) throw new SavedWorldError('time', `${path} is ${time}, which is before ${earliest}`);
  if (time > latest) throw new SavedWorldError('time', `${path} is ${time}, which is after ${latest}`);
}

function checkPayload({ type, payload }: PendingEvent, path: string): void {
  if (!Object.hasOwn(events, type)) throw new SavedWorldError('shape', `${path}.type is the unknown event "${type}"`);
  checkShape(payload, entryOf(events, type) as Schema[string], [path, 'payload']);
}
