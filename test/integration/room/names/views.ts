/** The views of the clusters that a learner can open or build. */
import type { PublicView } from '../../../../src/engine/view';
import { aftermath } from '../../../../src/lab/prover/play';
import { CHAPTERS } from '../../../../src/lab/worlds/chapters';
import { CLUSTER_IDS } from '../../../../src/lab/worlds/practice-clusters';
import { startWorld } from '../../../../src/lab/worlds/worlds';
import { stageOf } from '../../../../src/pages/student/sandbox/stage';
import { courseLab } from '../../changes/attempt';
import { solutionOf, viewOf } from '../storage/play-lab';

/** The checkpoints and the Sandbox's clusters, as in `#cluster=ID`. */
export const CLUSTERS = [...Object.keys(CHAPTERS), ...CLUSTER_IDS];

export const clusterView = async (id: string): Promise<PublicView> =>
  viewOf(await startWorld(`after-${stageOf(id)}`, 1));

export async function solvedView(id: string): Promise<PublicView> {
  const { lab, start } = await courseLab(id);
  const { title, subject, goals, machines } = lab.variant(1);
  const solved = await aftermath((await solutionOf(id)).at(-1) ?? start);

  return {
    ...(await viewOf(solved)),
    isOutsideLabs: false,
    labs: [{ id, title, subject, world: start.name, prepared: false }],
    labId: id,
    lab: { id, goals, machines, verdicts: [], hints: [], exam: null },
  };
}
