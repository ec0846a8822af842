import { entryOf } from '../../kernel/records';
import { rankOf } from '../../lab/grading/score';
import type { EngineContext } from '../context';
import { partNamed } from './whereabouts';

/**
 * Tells when the open exercise is passed, or passed with more points than before. The lecture goes on with the same machines, so
 * its result has to be made at once.
 */
export class PassWatcher {
  onPass: ((lab: string) => Promise<void>) | undefined;
  readonly #engine: EngineContext;
  #seen: { readonly lab: string | null; readonly rank: number } | undefined;

  constructor(engine: EngineContext) {
    this.#engine = engine;
  }

  watch(): void {
    const { lab, labSession, persistence } = this.#engine;
    const best = entryOf(persistence.progress.marks, lab ?? '')?.best;
    const rank = best ? rankOf(best) : 0;
    const hasRisen = this.#seen?.lab === lab && rank > this.#seen.rank;
    this.#seen = { lab, rank };
    if (!hasRisen || !best?.passed) return;

    const part = partNamed(labSession.catalogue.labs, lab);
    if (part?.kind === 'exercise') this.onPass?.(part.id).catch((error: unknown) => this.#engine.reportFailure(error));
  }
}
