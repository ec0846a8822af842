import { expect, test } from 'vitest';
import { seedRandom } from '../kernel/random';
import type { World } from '../world/world';
import { simulationFactory } from './simulation-factory';
import { fakeWorld } from './testing';

const plain: World = { ...fakeWorld(), lab: { id: 'plain', reached: {} } };
const withVariables: World = { ...fakeWorld(), lab: { id: 'variables', reached: {}, seed: 1 } };
const prebuilt: Record<string, World> = { named: fakeWorld(), 'lab/plain': plain, 'lab/variables': withVariables };
const factory = simulationFactory(async (name) => prebuilt[name]);

test('a prebuilt world gets the student’s seed', async () => {
  expect(await factory.fresh('named', 7)).toEqual({ ...fakeWorld(), random: seedRandom(7) });
  expect(await factory.labStart('plain', 7)).toEqual({ ...plain, random: seedRandom(7) });
});

test('a lab with values for each student never starts from the prebuilt world', async () => {
  expect(await factory.labStart('variables', 7)).toBeNull();
});

test('a lab without a prebuilt world is left to be prepared', async () => {
  expect(await factory.labStart('imported', 7)).toBeNull();
});
