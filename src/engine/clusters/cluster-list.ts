import type { World } from '../../world/world';
import { type Cluster, clusterId } from './cluster';
import { nameOfWorld, unusedName } from './names';

/** The names of all clusters, the most recently opened first. It holds none of their worlds. */
export class ClusterList {
  #all: readonly Cluster[] = [];
  #openId: string | undefined;
  #changes: Promise<unknown> = Promise.resolve();

  /** Includes those of other learners. Each change makes a new array. */
  get all(): readonly Cluster[] {
    return this.#all;
  }

  /** Those of the learner who is at this computer. */
  get own(): readonly Cluster[] {
    return this.#all.filter(({ keptFor }) => keptFor === undefined);
  }

  /** Undefined while a lab is open. */
  get open(): Cluster | undefined {
    return this.#all.find(({ id }) => id === this.#openId);
  }

  has(id: string): boolean {
    return this.#all.some((cluster) => cluster.id === id);
  }

  load(stored: readonly Cluster[]): void {
    this.#all = stored;
  }

  /** Returns it with the name that it got. */
  add(cluster: Cluster): Cluster {
    const added = this.#withUnusedName(cluster);
    this.#all = [...this.#all, added];
    return added;
  }

  update(changed: Cluster): void {
    this.#all = this.#all.map((cluster) => (cluster.id === changed.id ? this.#withUnusedName(changed) : cluster));
  }

  remove(id: string): void {
    this.#all = this.#all.filter((cluster) => cluster.id !== id);
  }

  /** Says whose world is installed next. */
  select(id: string | undefined): void {
    this.#openId = id;
    const { open } = this;
    if (open && open !== this.#all[0]) this.#all = [open, ...this.#all.filter((cluster) => cluster !== open)];
  }

  /** Called with each world that is installed. One outside labs gets a cluster if none was selected for it. */
  follow(world: World): void {
    if (world.lab) {
      this.select(undefined);
    } else if (!this.open) {
      const id = clusterId();
      this.add({ id, name: nameOfWorld(world) });
      this.select(id);
    }
  }

  /** Puts aside the clusters of a learner who leaves a shared computer, and brings back those of the next. */
  changeLearner(leaving: number, arriving: number): void {
    this.#all = this.#all.map(({ keptFor = leaving, ...cluster }) =>
      keptFor === arriving ? cluster : { ...cluster, keptFor },
    );
  }

  /** Runs changes one after another, so that a double click doesn't open two clusters. */
  inOrder<R>(change: () => Promise<R>): Promise<R> {
    const result = this.#changes.then(change);
    this.#changes = Promise.allSettled([result]);
    return result;
  }

  #withUnusedName(cluster: Cluster): Cluster {
    const taken = this.own.flatMap(({ id, name }) => (id === cluster.id ? [] : name));
    return { ...cluster, name: unusedName(cluster.name, taken) };
  }
}
