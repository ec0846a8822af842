import { builtInLabs as labs, readBuiltInLab as read } from '../labs/built-in';
import { labCatalogue } from '../labs/catalogue';
import { simulations } from '../simulations';
import { FIRST_WORLD } from '../worlds/prebuilt-worlds';
import { StartWorlds } from '../worlds/start-worlds';
import { stageOf } from './stage-of';

const catalogue = labCatalogue(labs, read, { readStart: simulations.labStart });
const load = (lab: string) => catalogue.load(lab);
const startWorlds = new StartWorlds({ factory: simulations, labs: catalogue, world: FIRST_WORLD, seed: () => 1 }, load);

/** The stage of a worker that has no engine. */
export const workerStage = stageOf({ startWorlds, labSession: { catalogue, load } }, simulations);
