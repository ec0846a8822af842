import { recover } from '../../kernel/expected-errors';
import { RELEASE } from '../../kernel/release';
import type { World } from '../../world/world';
import type { LabProgress } from '../persistence/lab-progress';
import { migrateStored } from '../persistence/migrate-stored';
import type { LabState } from '../persistence/world-store';
import { isUntouched } from '../replay/input-log';
import type { Checkpoint } from '../timeline/checkpoints';
import { clusterId, EARLIER_SANDBOX } from './cluster';
import type { ClusterList } from './cluster-list';
import { nameOfWorld } from './names';

/** The labels of the undo steps that held a replaced sandbox. */
const REPLACEMENTS = ['reset', 'import', 'shared run'];

interface SplitSteps {
  /** The undo steps that belong to the present world. */
  readonly undo: readonly Checkpoint[];
  /** The replaced clusters that had work in them, newest first. */
  readonly replaced: readonly LabState[];
}

/** `close` ends the sessions of a step's world. *Start over* stays an undo step, since the cluster remained the same. */
function splitReplaced(steps: readonly Checkpoint[], present: World, close: (world: World) => World): SplitSteps {
  const replaced: LabState[] = [];
  let undo: Checkpoint[] = [];

  for (const [at, step] of steps.entries()) {
    const { label, world, moment } = step;
    const next = steps[at + 1]?.world ?? present;
    const isReplaced = REPLACEMENTS.includes(label) && (label !== 'reset' || world.name !== next.name);
    if (!isReplaced) {
      undo.push(step);
      continue;
    }

    const hasWork = undo.length > 0 || !moment || !isUntouched(moment.branch, moment.entries);
    if (hasWork) replaced.unshift({ world: close(migrateStored(step)), release: RELEASE, moment, undo, exam: null });
    undo = [];
  }
  return { undo, replaced };
}

/** Turns the one sandbox of releases before 2.0.0 into clusters. What it had replaced was kept only among its undo steps. */
export class EarlierSandbox {
  readonly #clusters: ClusterList;
  readonly #progress: LabProgress;
  readonly #close: (world: World) => World;
  /** Its world, if it was open when the last visit ended. */
  #resumed: World | undefined;

  constructor(clusters: ClusterList, progress: LabProgress, close: (world: World) => World) {
    this.#clusters = clusters;
    this.#progress = progress;
    this.#close = close;
  }

  /** Lists the sandbox that was open, and returns its id. */
  resume(world: World): string {
    this.#resumed = world;
    return this.#list(world);
  }

  /** Takes the replaced clusters out of the previous visit's undo steps. */
  ownSteps(steps: readonly Checkpoint[]): readonly Checkpoint[] {
    return this.#resumed ? this.#keepReplaced(steps, this.#resumed) : steps;
  }

  /** Converts the sandbox that a lab had put aside. Its old key is deleted by the write that stores the new ones. */
  async convertStored(): Promise<void> {
    // One that can't be read stays where it is, and must not keep other work from being saved.
    const state = await this.#progress.find(null).catch(() => null);
    if (!state) return;

    // If it was open, this is only an earlier state of it.
    if (!this.#resumed) {
      const id = this.#list(state.world);
      this.#progress.put(id, { ...state, release: RELEASE, undo: this.#keepReplaced(state.undo, state.world) });
    }
    this.#progress.drop(null);
  }

  #keepReplaced(steps: readonly Checkpoint[], present: World): readonly Checkpoint[] {
    const unsplit: SplitSteps = { undo: steps, replaced: [] };
    const { undo, replaced } = recover(TypeError, unsplit, () => splitReplaced(steps, present, this.#close));

    for (const state of replaced) this.#progress.put(this.#list(state.world), state);
    return undo;
  }

  /** With its source, a link to its checkpoint goes on in it, as that did before. */
  #list(world: World): string {
    const id = this.#clusters.has(EARLIER_SANDBOX) ? clusterId() : EARLIER_SANDBOX;
    this.#clusters.add({ id, name: nameOfWorld(world), source: world.name, isEarlier: true });
    return id;
  }
}
