import { realWallClock } from './clock/wall-clock';
import { Engine, type EngineOptions } from './engine';
import { pagePool } from './exam/page-pool';
import { EngineHost } from './host';
import { builtInLabs as labs, readBuiltInLab as read } from './labs/built-in';
import { labCatalogue } from './labs/catalogue';
import type { FromEngine } from './protocol';
import { simulations } from './simulations';
import { FIRST_WORLD, fetchPreview } from './worlds/prebuilt-worlds';
import { unusedSeed } from './worlds/unused-seed';

/** Creates the engine that the student page's worker runs. */
export function serve(
  send: (message: FromEngine, transfer?: Transferable[]) => void,
  storage: Pick<EngineOptions, 'store' | 'writeLock' | 'hasOneCluster'>,
): EngineHost {
  const pool = pagePool((notice, transfer) => send({ notice }, transfer));
  const options: EngineOptions = {
    factory: simulations,
    labs: labCatalogue(labs, read, {
      readChecked: async (id) => (await fetchPreview(id))?.file,
      readStart: simulations.labStart,
    }),
    ...storage,
    wallClock: realWallClock(),
    world: FIRST_WORLD,
    preview: fetchPreview,
    searchesInPage: true,
    pool,
    rechecker: pool.recheck,
    // The only real randomness in a world. It is recorded, so that a replay can repeat it.
    seed: () => unusedSeed(crypto.getRandomValues(new Uint32Array(1))[0] ?? 1),
    emit: (notice) => send({ notice }),
  };
  return new EngineHost(new Engine(options), options, send);
}
