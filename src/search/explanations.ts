/** Shares explanations among workers. Each kind of harm is one worker's, and those that have none help to try its cures. */
import type { CureTrial, CureVerdict } from './cure';
import type { SearchFinding } from './finding';
import type { Harm } from './harm';
import type { ExplainRequest, SearchRequest, SearchWorker } from './protocol';

interface Batch {
  readonly cures: readonly CureTrial[];
  readonly verdicts: CureVerdict[];
  begun: number;
  running: number;
  /** The first cure that works is taken, whoever finishes first, so those after it need no verdict. */
  needed: number;
}

export class Explanations {
  readonly found = new Map<Harm['kind'], readonly SearchFinding[]>();
  readonly #requests: readonly ExplainRequest[];
  readonly #isCancelled: () => boolean;
  readonly #batches: Batch[] = [];
  readonly #sleepers: (() => void)[] = [];
  #begun = 0;

  constructor(requests: readonly ExplainRequest[], isCancelled: () => boolean = () => false) {
    this.#requests = requests;
    this.#isCancelled = isCancelled;
  }

  /** Keeps a worker busy until every kind is explained. */
  async employ(ask: SearchWorker): Promise<void> {
    while (this.#begun < this.#requests.length) {
      const request = this.#requests[this.#begun++] as ExplainRequest;
      this.found.set(request.kind, await this.#explain(ask, request));
      this.#wakeAll();
    }
    await this.#tryCures(ask, this.#batches, () => this.found.size === this.#requests.length);
  }

  async #explain(ask: SearchWorker, request: ExplainRequest): Promise<readonly SearchFinding[]> {
    for (let next: SearchRequest = { ...request, pauses: true }; !this.#isCancelled();) {
      const { findings, cures } = await ask(next);
      if (findings) return findings;
      next = cures ? { verdicts: await this.#share(ask, cures) } : { resume: true };
    }
    return (await ask({ ...request, findsCures: false })).findings ?? [];
  }

  async #share(ask: SearchWorker, cures: readonly CureTrial[]): Promise<CureVerdict[]> {
    const batch: Batch = { cures, verdicts: [], begun: 0, running: 0, needed: cures.length };
    this.#batches.push(batch);
    this.#wakeAll();
    await this.#tryCures(ask, [batch], () => batch.running === 0);
    return batch.verdicts.slice(0, batch.needed);
  }

  async #tryCures(ask: SearchWorker, batches: readonly Batch[], isDone: () => boolean): Promise<void> {
    while (!this.#isCancelled()) {
      const batch = batches.find(({ begun, needed }) => begun < needed);
      if (batch) await this.#tryNext(ask, batch);
      else if (isDone()) return;
      else await new Promise<void>((wake) => this.#sleepers.push(wake));
    }
  }

  async #tryNext(ask: SearchWorker, batch: Batch): Promise<void> {
    const at = batch.begun++;
    batch.running++;
    let { verdict } = await ask({ cure: batch.cures[at] as CureTrial });
    while (!verdict && at < batch.needed && !this.#isCancelled()) ({ verdict } = await ask({ resume: true }));
    if (verdict) batch.verdicts[at] = verdict;
    if (verdict?.isAll) batch.needed = Math.min(batch.needed, at + 1);
    batch.running--;
    this.#wakeAll();
  }

  #wakeAll(): void {
    for (const wake of this.#sleepers.splice(0)) wake();
  }
}
