import type { LabMode } from '../../lab/grading/display';
import type { World } from '../../world/world';
import type { Moment } from '../replay/input-log';

/** What a result needs to know about a world, besides the world itself. */
interface Circumstances {
  readonly moment: Moment;
  readonly learner: number | undefined;
  readonly mode: LabMode | undefined;
}

export interface RankedWorld {
  readonly world: World;
  readonly rank: number;
}

type HighScore = RankedWorld & Circumstances;

const keyOf = (lab: string | undefined, learner: number | undefined) => `${lab} ${learner}`;

/**
 * The best world that each learner was shown verdicts on, in each lab. On a busy computer a result is made seconds later, when
 * the next command or an undo may have taken a goal back.
 */
export class HighScores {
  readonly #circumstances = new WeakMap<World, Circumstances>();
  readonly #best = new Map<string, HighScore>();

  /** Call before `world` is graded, since the run goes on meanwhile. */
  observe(world: World, circumstances: Circumstances): void {
    this.#circumstances.set(world, circumstances);
  }

  record({ world, rank }: RankedWorld): void {
    const circumstances = this.#circumstances.get(world);
    if (!circumstances) return;

    const key = keyOf(world.lab?.id, circumstances.learner);
    if (rank > (this.#best.get(key)?.rank ?? 0)) this.#best.set(key, { world, rank, ...circumstances });
  }

  find(lab: string, learner: number | undefined): HighScore | undefined {
    return this.#best.get(keyOf(lab, learner));
  }

  /** Call once it has a result. A higher score that has come meanwhile stays. */
  forget(score: HighScore): void {
    const key = keyOf(score.world.lab?.id, score.learner);
    if (this.#best.get(key) === score) this.#best.delete(key);
  }
}
