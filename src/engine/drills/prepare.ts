import { labOfCode } from '../../drills/link';
import { labKey, readLab } from '../../lab/format/read-lab';
import { labWorld } from '../../lab/worlds/lab-world';
import { inSlices } from '../clock/slices';
import type { Engine } from '../engine';

const BUSY_POLL_MS = 100;

/** Builds a drill's cluster in the background, so that opening it takes no time. It isn't listed or stored until then. */
export async function prepareDrill({ labSession, startWorlds, options }: Engine, code: string): Promise<void> {
  const files = labOfCode(code);
  const lab = readLab(labKey(files), files);
  const seed = options.seed();
  const onProgress = async () => {
    await options.wallClock.yieldToEventLoop();
    while (labSession.isBusy) await options.wallClock.sleep(BUSY_POLL_MS).done;
  };
  const pause = inSlices(options.wallClock, onProgress);
  const world = labWorld(lab, seed, () => Promise.resolve(lab), [], { onProgress, pause });
  startWorlds.ahead = { lab: lab.id, seed, world };
  // The exam looks the stages of the set-up up by this very object.
  (await labSession.catalogue.registry?.())?.catalogue.keep(lab);
  await world;
}
