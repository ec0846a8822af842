/** Finished work no longer changes, and its search may take a minute, so what was found outlasts a reload. */
import { RELEASE } from '../../kernel/release';
import type { Lab } from '../../lab/format/model';
import type { EngineContext } from '../context';
import { fingerprint } from '../replay/fingerprint';
import { branchesOf, type Entry, type Moment } from '../replay/input-log';
import type { FoundCause } from './found-cause';

/** Enough for several exams. Older causes are searched again. */
const CAUSES_MAX = 60;

function entriesUpTo({ branch: { origin, entries }, entries: count }: Moment): Entry[] {
  return [...('from' in origin ? entriesUpTo(origin.from) : []), ...entries.slice(0, count)];
}

/** Identifies finished work, whatever was typed afterwards. Undefined while the work goes on. */
export function finishedWorkId({ files }: Lab, { lab: key, world }: EngineContext, moment: Moment): string | undefined {
  if (!world.lab?.handedIn) return undefined;

  const { now } = world.lab.handedIn;
  const entries = entriesUpTo(moment).filter(({ time }) => time <= now);
  const finish = entries.findIndex(({ deed }) => deed.kind === 'finish');
  const input = (finish < 0 ? entries : entries.slice(0, finish)).map(({ time, deed }) => [time, deed]);

  return fingerprint(JSON.stringify([RELEASE, key, files, branchesOf(moment)[0].origin, now, input]));
}

/** Without storage, causes are only searched again, so its errors are not reported. */
export class CauseRecord {
  #writing = Promise.resolve();

  constructor(private readonly engine: EngineContext) {}

  async of(work: string): Promise<FoundCause[]> {
    await this.#writing;
    const causes = await this.engine.options.store.read('causes').catch(() => null);

    return causes?.filter((cause) => cause.work === work) ?? [];
  }

  keep(found: FoundCause): void {
    this.#writing = this.#writing.then(() => this.#write(found)).catch(() => {});
  }

  async #write(found: FoundCause): Promise<void> {
    const { options, persistence } = this.engine;
    const stored = (await options.store.read('causes')) ?? [];
    const others = stored.filter(({ work, first }) => work !== found.work || first.goal !== found.first.goal);

    if (persistence.autosave.mayWrite) await options.store.write({ causes: [...others, found].slice(-CAUSES_MAX) });
  }
}
