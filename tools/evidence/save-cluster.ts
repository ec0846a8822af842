import { serializeWorld } from '../../src/engine/persistence/world-size';
import type { Stage } from '../../src/engine/replay/stage';
import type { Chapter } from '../../src/lab/worlds/chapters';
import { CLUSTER_IDS } from '../../src/lab/worlds/practice-clusters';
import { stageOf } from '../../src/pages/student/sandbox/stage';
import { fateOf } from './fate';
import type { SavedCluster } from './files';
import { Student } from './student';

/** The checkpoints at which a cluster runs. */
const CHECKPOINTS: Chapter[] = ['first-cluster', 'node-add', 'ha-rebuild', 'fencing', 'lvm', 'nfs', 'apache'];

export const SANDBOX_CLUSTERS = [...CLUSTER_IDS, ...CHECKPOINTS];

/** Opens a cluster in the Sandbox, and exports it. */
export async function saveCluster(stage: Stage, id: string): Promise<SavedCluster> {
  const student = new Student(stage);
  const { engine } = student;

  try {
    await student.begin(null, `after-${stageOf(id)}`);
    await student.wait(10_000);

    const world = serializeWorld(await engine.act(() => engine.simulation.closed()));
    const fate = await fateOf(world);
    if (!fate.running.some((each) => each.startsWith('node '))) throw new Error(`${id} has no node online`);

    return { id, world, fate };
  } finally {
    await engine.close();
  }
}
