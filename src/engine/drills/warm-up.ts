import { chooseDrill } from '../../drills/choose';
import { drillLab } from '../../drills/drill-lab';
import { builtInCauses } from '../../drills/library';
import { readLab } from '../../lab/format/read-lab';
import { labWorld } from '../../lab/worlds/lab-world';
import { realWallClock } from '../clock/wall-clock';

class Interruption extends Error {}

let isWanted = true;
let begun: Promise<void> | undefined;

/**
 * Builds a drill that nobody gets, once. Most of the wait for a first drill goes into downloading and compiling the simulated
 * programs, and this does that while the student is still choosing.
 */
export function warmUp(): Promise<void> {
  begun ??= build().catch((error: unknown) => {
    if (!(error instanceof Interruption)) throw error;
  });
  return begun;
}

/** Leaves the processor to the real drill. */
export function endWarmUp(): void {
  isWanted = false;
}

async function build(): Promise<void> {
  const { yieldToEventLoop } = realWallClock();
  const onProgress = async () => {
    await yieldToEventLoop();
    if (!isWanted) throw new Interruption();
  };
  await onProgress();
  const lab = readLab(null, drillLab(chooseDrill(builtInCauses(), { seed: 0, base: 'san', difficulty: 'beginner' })));
  await labWorld(lab, 0, () => Promise.resolve(lab), [], { onProgress });
}
