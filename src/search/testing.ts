import type { Baseline } from '../analysis/stress/baseline';
import type { Danger } from '../world/danger';
import type { World } from '../world/world';

/** The little of a cluster that the rules about harm read. Its one resource is `db`. */
export interface ClusterSketch {
  readonly nodes?: readonly string[];
  readonly remote?: readonly string[];
  readonly stopped?: readonly string[];
  readonly promoted?: readonly string[];
  readonly dangers?: readonly Omit<Danger, 'entry'>[];
  /** The oldest first. */
  readonly fencings?: readonly { target: string; action: string; state: string }[];
  readonly storageServer?: string;
  readonly fencesByDisk?: boolean;
  readonly hasSbd?: boolean;
}

const NODES = ['a', 'b', 'c'];

export function sketchWorld(sketch: ClusterSketch): World {
  const machineOf = (name: string) => {
    const attributes = { operation: sketch.promoted?.includes(name) ? 'promote' : 'start', 'rc-code': '0' };
    const history = { db: { parameters: {}, operations: { db_last_0: { attributes } } } };
    const pacemaker = {
      executor: { history, recurring: {}, running: [] },
      fencing: sketch.fencings?.map((fencing, completedAt) => ({ ...fencing, completedAt })),
      remote: sketch.remote?.includes(name),
    };
    return { name, power: 'running', sbd: sketch.hasSbd, ...(!sketch.stopped?.includes(name) && { pacemaker }) };
  };
  const machines = Object.fromEntries((sketch.nodes ?? NODES).map((name) => [name, machineOf(name)]));
  return { machines, watch: { standing: sketch.dangers ?? [] } } as unknown as World;
}

export function sketchBaseline(sketch: ClusterSketch): Baseline {
  const topology = {
    nodes: (sketch.nodes ?? NODES).map((name) => ({ name, machine: name, isRemote: sketch.remote?.includes(name) })),
    services: [{ id: 'db', kind: sketch.promoted ? 'promotable' : 'group', primitives: [{ id: 'db' }] }],
    paths: sketch.storageServer ? [{ server: sketch.storageServer }] : [],
    fencesByDisk: sketch.fencesByDisk,
  };
  return { topology, world: sketchWorld(sketch) } as unknown as Baseline;
}
