import { expect } from 'vitest';
import type { Simulation } from '../../src/simulation/simulation';
import { lostInRestart } from '../../tools/evidence/restart';

/** Demands that what ran before a restart of every guest runs again. */
export async function expectRestart(simulation: Simulation, staysDown: readonly string[] = []): Promise<void> {
  expect(await lostInRestart(simulation)).toEqual(staysDown);
}
