import { typedSteps } from '../../engine/class/transcript';
import { sittingRun } from '../../engine/sittings/run';

/** What a sitting's input shows without a replay, which is why any start will do. Undefined if it is damaged. */
export function typedLines(entries: readonly unknown[]): string[] | undefined {
  const run = sittingRun(entries, { lab: null, world: '', seed: 0 });
  return run ? typedSteps(run).map(({ machine, text }) => (machine ? `${machine}# ${text}` : text)) : undefined;
}
