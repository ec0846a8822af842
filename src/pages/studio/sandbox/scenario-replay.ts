/** Replays the recorded parts of a scenario, each on the cluster that it begins with. */

import { newScenario } from '../../../authoring/scenario/edit';
import type { Cluster, Part } from '../../../authoring/scenario/model';
import { LineError, worldOf } from '../../../authoring/scenario/worlds';
import type { World } from '../../../world/world';
import { scenarioScript } from './recorded-script';
import type { RecordedStep } from './recorder';
import { type ReplayedLine, replay } from './replay';

export type Recordings = Readonly<Record<Part, readonly RecordedStep[]>>;

export type Replays = Readonly<Record<Part, readonly ReplayedLine[]>>;

/** The latest world of each kind. Replays are remembered by the identity of their world. */
const starts = new Map<string, { readonly key: string; readonly world: Promise<World> }>();

function startOf(cluster: Cluster, damage = ''): Promise<World> {
  const kind = damage === '' ? 'healthy' : 'broken';
  const key = JSON.stringify([cluster, damage]);
  const known = starts.get(kind);
  if (known?.key === key) return known.world;

  const world = worldOf({ ...newScenario('draft', cluster), damage }, kind);
  starts.set(kind, { key, world });
  return world;
}

export async function replayPart(cluster: Cluster, recordings: Recordings, part: Part) {
  // Whoever has misconfigured a cluster and then injects a fault most likely wants to see the effect.
  const damage = await replay(await startOf(cluster), recordings.damage, 'after-a-command');
  if (part === 'damage') return damage;

  return replay(await startOf(cluster, scenarioScript(damage.lines)), recordings.repair, 'all');
}

/** If a part's start can't be built, its lines are kept as they were typed. The comparison names the line at fault. */
async function linesOf(cluster: Cluster, recordings: Recordings, part: Part): Promise<readonly ReplayedLine[]> {
  if (recordings[part].length === 0) return [];

  try {
    return (await replayPart(cluster, recordings, part)).lines;
  } catch (error) {
    if (!(error instanceof LineError)) throw error;
    return recordings[part].map((step) => ({ step, fault: step.fault }));
  }
}

export const replayParts = async (cluster: Cluster, recordings: Recordings): Promise<Replays> => ({
  damage: await linesOf(cluster, recordings, 'damage'),
  repair: await linesOf(cluster, recordings, 'repair'),
});
