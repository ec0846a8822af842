import type { CapturedRun } from '../../engine/portfolio/capture';
import type { WorkElsewhere } from '../../engine/portfolio/catch-up';
import type { ClassClient } from '../live/client';
import { ClassError, type StatusAnswer } from '../live/protocol';
import type { Bookmark } from './bookmark';
import { partWithEarlierWork, type StoredPart } from './parts';
import type { Merge, Workspace } from './workspace';

const needsReview = ({ labs }: Merge) =>
  typeof labs === 'string' ||
  labs.some(({ outcome, practice }) => practice || outcome === 'conflict' || outcome === 'damaged');

/** Brings in what a student did at other computers. What can't be merged is offered, again after a reload, until they have seen it. */
export class RecordReceiver {
  #offers: readonly Merge[] = [];
  /** The version up to which parts are merged or among the offers. */
  #received = 0;

  constructor(
    readonly server: ClassClient,
    readonly workspace: Workspace,
    readonly bookmark: Bookmark,
  ) {}

  get offer(): Merge | undefined {
    return this.#offers[0];
  }

  /** The student has decided. */
  settle(offer: Merge): void {
    this.#offers = this.#offers.filter((each) => each !== offer);
    this.#advance();
  }

  /** Rejects with ClassError. */
  async receive(versions: StatusAnswer['record']): Promise<void> {
    const { device, merged } = this.bookmark.read();
    const latest = Math.max(0, ...versions.filter((each) => each.device !== device).map(({ version }) => version));
    if (latest <= Math.max(merged, this.#received)) return;

    const { parts, results } = await this.server.record();
    const news = parts.filter((part) => part.device !== device && part.version > merged);
    const offers: Merge[] = [];
    // The computer that was used last comes first, so its attempt is the one to continue.
    for (const ofDevice of Map.groupBy(news, (part) => part.device).values()) {
      const work = await this.#download(ofDevice, parts);
      if (!work) return;
      const merge = await this.workspace.merge({ ...work, results });
      if (merge && needsReview(merge)) offers.push(merge);
    }

    this.#offers = offers;
    this.#received = Math.max(latest, ...news.map(({ version }) => version));
    this.#advance();
  }

  /** Null if a part has been replaced meanwhile. The next call of `receive` then starts again. */
  async #download(
    parts: readonly StoredPart[],
    all: readonly StoredPart[],
  ): Promise<Omit<WorkElsewhere, 'results'> | null> {
    const work = parts.find(({ kind }) => kind === 'work');
    const later = parts.filter(({ kind, sequence }) => kind === 'run' && sequence > (work?.sequence ?? -1));
    try {
      const runs = [];
      for (const { version } of later.sort((a, b) => a.sequence - b.sequence))
        runs.push(await this.#downloadRun(version, all));
      return { runs, file: work && (await this.server.part(work.version)) };
    } catch (error) {
      if (error instanceof ClassError && error.problem === 'missing') return null;
      throw error;
    }
  }

  async #downloadRun(version: number, all: readonly StoredPart[]): Promise<CapturedRun> {
    const textOf = async (part: number) => new TextDecoder().decode(await this.server.part(part));
    const run = JSON.parse(await textOf(version));
    const earlier = run.earlier && partWithEarlierWork(all, run.earlier);
    return { ...run, earlier: earlier && (await textOf(earlier.version)) };
  }

  #advance(): void {
    if (!this.offer) this.bookmark.update({ merged: Math.max(this.#received, this.bookmark.read().merged) });
  }
}
