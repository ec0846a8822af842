import { runOnWorkers, searchOnWorkers } from '../../engine/stress/pool';
import { answerStress } from '../../engine/stress/worker';
import { labWorld } from '../../lab/worlds/lab-world';
import { mustRun } from '../../lab/worlds/san';
import { startWorld } from '../../lab/worlds/worlds';
import { Simulation } from '../../simulation/simulation';
import type { World } from '../../world/world';
import { labCatalogue } from '../labs';
import { type Bench, type Figure, processorMs } from './figure';

const BUDGET = 1000;

async function solvedGfs2Lab(): Promise<World> {
  const catalogue = labCatalogue();
  const lab = await catalogue.lab('gfs2');
  const simulation = Simulation.ofFork(await labWorld(lab, 1, (id) => catalogue.lab(id)));
  for (const { machine, command } of lab.solutions[0]?.steps ?? []) await mustRun(simulation, machine, command);
  return simulation.closed();
}

const STACKS = {
  GFS2: solvedGfs2Lab,
  PostgreSQL: () => startWorld('after-replicated-db', 1),
  NFS: () => startWorld('after-nfs', 1),
};

/** The stress test and the search of clusters that store data, in one thread. The search tries no cures. */
export const stacksBench: Bench = async () => {
  const figures: Figure[] = [];
  for (const [name, build] of Object.entries(STACKS)) {
    const world = await build();
    let scenarios = 0;
    const listener = { planned: () => {}, finished: () => scenarios++ };
    const stressMs = await processorMs(() => runOnWorkers([answerStress], world, {}, listener));
    const searchMs = await processorMs(() =>
      searchOnWorkers([answerStress], world, { budget: BUDGET, findsCures: false }),
    );
    figures.push(
      { name: `${name}: stress test of ${scenarios} scenarios`, unit: 'CPU s', value: stressMs / 1000 },
      { name: `${name}: search of ${BUDGET} schedules`, unit: 'CPU s', value: searchMs / 1000 },
    );
  }
  return figures;
};
