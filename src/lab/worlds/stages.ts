import { entryOf } from '../../kernel/records';
import { mustPerform } from '../../simulation/scripts/perform';
import { stepsOf } from '../../simulation/scripts/steps';
import { Simulation } from '../../simulation/simulation';
import type { World } from '../../world/world';

const scripts = import.meta.glob<string>('../../../content/course/stages/*.sh', {
  query: '?raw',
  import: 'default',
  eager: true,
});

export const stageNames = Object.keys(scripts).map((path) => path.replace(/.*\/(.+)\.sh$/, 'after-$1'));

/** Stages use seeds below this, which students and chapter ends never get. A reused seed would repeat generated ids. */
const FIRST_SEED = -1000;
const SETTLE_MS = 10_000;

/**
 * Returns a builder for the world `after-NAME` if stages/NAME.sh exists. The script's `# world:` line names its base
 * world.
 */
export function stageBuilder(name: string, worldOf: (name: string, seed: number) => Promise<World>) {
  const script = entryOf(scripts, name.replace(/^after-(.+)/, '../../../content/course/stages/$1.sh'));
  const from = script?.match(/^# world: (\S+)$/m)?.[1];
  if (script === undefined || from === undefined) return undefined;
  return async (): Promise<World> => {
    const seed = [...name].reduce((sum, letter) => sum - letter.charCodeAt(0), FIRST_SEED);
    const simulation = Simulation.ofFork(await worldOf(from, seed)).writingThrough();
    await mustPerform(simulation, stepsOf(script));
    await simulation.runtime.run(simulation.world.now + SETTLE_MS);
    return { ...simulation.world, name };
  };
}
