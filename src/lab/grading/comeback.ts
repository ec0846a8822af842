import { injectFault } from '../../faults/inject';
import { repairsOf } from '../../faults/standing';
import type { Pause } from '../../kernel/runtime';
import { Sandbox } from '../../simulation/scripts/sandbox';
import { MistakeError } from '../../text/mistake';
import type { World } from '../../world/world';
import type { Lab } from '../format/model';
import { grade } from './goals';
import { settle } from './settle';

/** Long enough for a machine to boot and rejoin its cluster. */
const WAIT_MS = 90_000;

/** Which of some goals a copy of the world meets when it is left alone, either as it is or with its faults cleared. */
export async function goalsMetInTime(lab: Lab, world: World, ids: readonly string[], pause?: Pause): Promise<string[]> {
  const isOff = Object.values(world.machines).some(({ power }) => power !== 'running');
  const met: string[] = [];
  for (const isCleared of isOff || repairsOf(world).length > 0 ? [true, false] : [false]) {
    const goals = lab.goals.filter(({ id }) => ids.includes(id) && !met.includes(id));
    if (goals.length > 0) met.push(...(await metAfterWaiting({ ...lab, goals }, world, isCleared, pause)));
  }
  return met;
}

async function metAfterWaiting(lab: Lab, world: World, isCleared: boolean, pause?: Pause): Promise<string[]> {
  const copy = new Sandbox(world);
  copy.runtime.pause = pause;
  try {
    if (isCleared) copy.runtime.transact(clearFaults);
    await copy.wait(WAIT_MS);
    const verdicts = await grade(lab, await settle(lab, copy.world), pause);
    return verdicts.flatMap(({ goal, verdict }) => (verdict === 'met' ? goal : []));
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return [];
  }
}

function clearFaults(world: World): void {
  injectFault(world, { kind: 'heal' });
  for (const { name: machine, power } of Object.values(world.machines)) {
    if (power === 'off') injectFault(world, { kind: 'power', machine, action: 'on' });
    if (power === 'paused') injectFault(world, { kind: 'power', machine, action: 'thaw' });
    if (power === 'crashed') injectFault(world, { kind: 'power', machine, action: 'reset' });
  }
}
