/** The cluster that the author has on the student page, as a scenario's. */
import { newScenario } from '../../authoring/scenario/edit';
import type { Cluster } from '../../authoring/scenario/model';
import { LineError, worldOf } from '../../authoring/scenario/worlds';
import { readStoredWork, recoverWork, type SavedWork } from '../../engine/persistence/saved-work';
import { indexedDbStore } from '../../engine/persistence/stores';
import { packWorld } from '../../engine/persistence/world-file';
import { branchesOf, type Moment, type Start } from '../../engine/replay/input-log';
import { ReplayError, type ReplayObserver } from '../../engine/replay/player';
import { replay as replayInput } from '../../engine/replay/replay';
import type { Stage } from '../../engine/replay/stage';
import { simulations } from '../../engine/simulations';
import { entryOf } from '../../kernel/records';
import { toolsField } from '../../kernel/tool-set';
import { effectsBetween } from '../../lab/effects';
import { contentOf } from '../../lab/format/files';
import { withoutTypedHistory } from '../../lab/worlds/typed-history';
import { startWorld } from '../../lab/worlds/worlds';
import { Simulation } from '../../simulation/simulation';
import { withToolSet } from '../../simulation/tool-set';
import type { World } from '../../world/world';
import { scenarioScript } from './sandbox/recorded-script';
import { Recorder } from './sandbox/recorder';
import { replay } from './sandbox/replay';

const SAVED_WORLD = 'start.json.gz';

/** A longer log takes too long to play for each student. */
const LINES_MAX = 200;

function machinesOf({ machines }: World): string[] {
  const guests = Object.values(machines).flatMap(({ name, kind }) => (kind === 'guest' ? name : []));
  return guests.length > 0 ? guests : Object.keys(machines);
}

const commonFields = (world: World) => ({ machines: machinesOf(world), ...toolsField(world.tools) });

/** Undefined unless a lab can name it: work in a lab or on a site of one's own begins elsewhere. */
function plainStartOf(moment: Moment): Start | undefined {
  const [{ origin }] = branchesOf(moment);
  const start = 'start' in origin ? origin.start : undefined;
  return start?.lab === null && !start.site ? start : undefined;
}

/** Plays the input log again, and records it as the studio would have. */
async function linesOf(moment: Moment, { world, seed, tools }: Start): Promise<string | undefined> {
  const start = await withToolSet(await startWorld(world, seed), tools);
  const recorder = new Recorder(start);
  const observer: ReplayObserver = {
    onSimulation: (simulation) => simulation instanceof Simulation && recorder.listen(simulation),
    onAction(action, before) {
      if (action.kind !== 'fault') return;

      const { parts, ...fault } = action.request;
      for (const part of parts ?? [fault]) recorder.recordFault(part, before);
    },
  };
  const stage: Stage = {
    factory: simulations,
    labs: { labs: [], load: (id) => Promise.reject(new ReplayError(`the lab ${id} was opened`)) },
    start: async () => start,
    lab: async () => null,
  };

  await replayInput(moment, { stage, pacing: 'recorded', observers: [observer] });
  if (recorder.steps.length > LINES_MAX) return undefined;

  return scenarioScript((await replay(start, recorder.steps)).lines);
}

const isSameCluster = (built: World, own: World): boolean =>
  Object.values(own.machines).every(({ name, power }) => entryOf(built.machines, name)?.power === power) &&
  effectsBetween(built, own).every(({ isAutomatic }) => isAutomatic);

/** Undefined unless the lines are seen to build the same cluster. */
async function recordedCluster({ world, moment }: SavedWork): Promise<Cluster | undefined> {
  const start = moment && plainStartOf(moment);
  if (!start) return undefined;

  try {
    const lines = await linesOf(moment, start);
    if (lines === undefined) return undefined;

    const cluster = { ...commonFields(world), world: start.world, ...(lines !== '' && { lines }) };
    return isSameCluster(await worldOf(newScenario('own', cluster), 'healthy'), world) ? cluster : undefined;
  } catch (error) {
    if (!(error instanceof ReplayError || error instanceof LineError)) throw error;
    return undefined;
  }
}

/** The simulator's history would tell students of the faults that the author has injected. */
function savedCluster({ lab: _lab, ...world }: World): Cluster {
  const bytes = packWorld(withoutTypedHistory({ ...world, history: [] }));
  return { ...commonFields(world), world: SAVED_WORLD, saved: contentOf(SAVED_WORLD, bytes) };
}

/** Its start world and lines where its log allows that, since a whole world makes a long link. */
export const clusterOfWork = async (work: SavedWork): Promise<Cluster> =>
  (await recordedCluster(work)) ?? savedCluster(work.world);

/** The student page's work is only read. Null if there is none. */
export async function ownCluster(): Promise<Cluster | null> {
  const work = recoverWork(await readStoredWork(indexedDbStore()), simulations);
  return work && clusterOfWork(work);
}
