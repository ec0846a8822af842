/** The resources that a change of the configuration takes down, followed until they are down or back. */

import { runScheduler } from '../../../../pacemaker/scheduler';
import type { Cluster } from '../../../../pacemaker/scheduler/model/cluster';
import type { Resource } from '../../../../pacemaker/scheduler/model/resource';
import { activeNodes, primitivesOf } from '../../../../pacemaker/scheduler/model/tree';
import { simulate } from '../../../../pacemaker/scheduler/simulation/simulate';
import { readStatus } from '../../../../pacemaker/scheduler/state';
import type { Tool } from '../tool';
import { LOOK_EVERY_MS, timeoutOf } from './timeout';

/** Without `--timeout`, a resource gets its stop timeout and this much more, also for its start. */
const GRACE_MS = 5000;

/** Whether a resource is active on the named node, or without a name anywhere. */
export const isUp = (resource: Resource | null | undefined, node?: string): boolean =>
  resource ? activeNodes(resource).some(({ name }) => name === (node ?? name)) : false;

export class Outage {
  /** Members of groups count one by one, clones and bundles as a whole. */
  readonly affected: readonly Resource[];
  readonly #began: number;

  /** The change has just been made to the cluster `before`. With `node`, only what is on that node counts. */
  constructor(
    private readonly tool: Tool,
    private readonly before: Cluster,
    private readonly node?: string,
  ) {
    const { now, release } = tool;
    const cib = tool.readCib();
    const { transition } = runScheduler(cib, now, { release });
    const forecast = readStatus(simulate(cib, transition, now).cib, now, { release });
    this.affected = before.resources
      .flatMap((top): readonly Resource[] => (top.kind === 'group' ? top.children : [top]))
      .filter((resource) => isUp(resource, node) && !isUp(forecast.resource(resource.id), node));
    this.#began = now;
  }

  /** Waits for the affected resources to be in a state. Gives those that were not there in time. */
  async reach(state: 'down' | 'up'): Promise<readonly Resource[]> {
    const { tool } = this;
    const awaited = new Set(this.affected);
    let lastProgress = tool.now;
    while (awaited.size > 0 && tool.now + LOOK_EVERY_MS <= this.#deadline(lastProgress)) {
      await tool.process.sleep(LOOK_EVERY_MS);
      const cluster = readStatus(tool.readCib(), tool.now, { release: tool.release });
      for (const resource of awaited) {
        if (isUp(cluster.resource(resource.id), this.node) !== (state === 'up')) continue;
        awaited.delete(resource);
        lastProgress = tool.now;
      }
    }
    return [...awaited];
  }

  #deadline(lastProgress: number): number {
    const timeout = timeoutOf(this.tool);
    if (timeout !== null) return this.#began + timeout;
    const stops = this.affected.flatMap(primitivesOf).map((each) => this.before.operation(each, 'stop', 0, null));
    return lastProgress + Math.max(...stops.map(({ timeoutMs }) => timeoutMs)) + GRACE_MS;
  }
}
