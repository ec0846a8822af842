import { realWallClock } from './clock/wall-clock';
import { Engine, type EngineOptions } from './engine';
import { EngineHost } from './host';
import { builtLabs } from './labs/built-labs';
import type { FromEngine } from './protocol';
import { simulations } from './simulations';
import { FIRST_WORLD } from './worlds/prebuilt-worlds';

/** Runs the engine for the page behind a worker. */
export function serve(
  send: (message: FromEngine) => void,
  kept: Pick<EngineOptions, 'store' | 'writeLock'>,
): EngineHost {
  const options: EngineOptions = {
    factory: simulations,
    labs: builtLabs(),
    ...kept,
    wallClock: realWallClock(),
    world: FIRST_WORLD,
    // The seed of a world is the one thing that comes from outside: it is saved with it.
    seed: () => crypto.getRandomValues(new Uint32Array(1))[0] ?? 1,
    emit: (notice) => send({ notice }),
  };
  return new EngineHost(new Engine(options), options, send);
}
