import { worldFacts } from '../../analysis/facts/world-facts';
import type { Sandbox } from '../../simulation/scripts/sandbox';
import type { World } from '../../world/world';
import { holds } from '../expressions/predicate';
import type { Trial } from '../format/model';

/**
 * Begins to evaluate a trial's `always` if the action `at` is a command. The returned function stops that, and gives the first
 * world in which it was false. Commands before the first fault are left out: they prepare it, and may move the service.
 */
export function watchCommand({ always, actions }: Trial, at: number, { runtime }: Sandbox) {
  const firstFault = actions.findIndex((action) => !('run' in action || 'wait' in action));
  const isCommand = 'run' in (actions[at] ?? {});
  if (!always || !isCommand || at < firstFault) return undefined;

  const { onLeave } = runtime;
  let broken: World | undefined;
  runtime.onLeave = (world) => {
    onLeave(world);
    if (!broken && !holds(always.predicate, worldFacts(world), world)) broken = world;
  };
  return () => {
    runtime.onLeave = onLeave;
    return broken;
  };
}
