import { labCatalogue as engineCatalogue } from '../../engine/labs/catalogue';
import type { Stage } from '../../engine/replay/stage';
import { stageOf } from '../../engine/replay/stage-of';
import { simulationFactory } from '../../engine/simulation-factory';
import { StartWorlds } from '../../engine/worlds/start-worlds';
import type { World } from '../../world/world';
import { labCatalogue } from '../labs';

/** A stage for replays in Node. It makes a course lab's start world as the build does, with seed 1, so that replays are exact. */
export function courseStage(): Stage {
  const course = labCatalogue();
  const worlds = new Map<string, Promise<World>>();
  const factory = simulationFactory(async (name) => {
    if (!name.startsWith('lab/')) return undefined;
    if (!worlds.has(name))
      worlds.set(
        name,
        course.load(name.slice('lab/'.length)).then((lab) => lab.start(1)),
      );
    return worlds.get(name);
  });
  const labs = engineCatalogue(
    [
      ...course.labs.map((lab) => ({ ...lab, prepared: true })),
      ...course.parts.map((part) => ({ id: part.id, title: part.title, world: '', prepared: true, part })),
    ],
    (id) => course.files(id),
  );
  const startWorlds = new StartWorlds({ factory, labs, world: 'bare', seed: () => 1 }, labs.load);
  return stageOf({ startWorlds, labSession: { catalogue: labs, load: labs.load } }, factory);
}
