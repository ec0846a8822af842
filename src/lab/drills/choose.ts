import type { BaseId } from './bases';
import type { Cause } from './cause';
import { type Drill, DrillError, difficultyOf } from './drill';
import { drawn } from './site';
import { DIFFICULTIES, type Difficulty, type Topic } from './topics';

export interface Wish {
  readonly seed: number;
  /** That of the first cause. */
  readonly topic?: Topic;
  readonly difficulty?: Difficulty;
  /** The id of the first cause. */
  readonly cause?: string;
  readonly base?: BaseId;
}

/**
 * Draws a drill. Candidates are ranked by a hash of the seed and their own name, so the order of the library doesn't
 * matter. A topic without a drill of the wanted difficulty gives the nearest one. Throws DrillError.
 */
export function chooseDrill(library: readonly Cause[], wish: Wish): Drill {
  const { seed, topic, cause, base } = wish;
  const difficulty = wish.difficulty ?? (DIFFICULTIES[drawn(seed, 'difficulty') % DIFFICULTIES.length] as Difficulty);
  const ranked = <T>(list: readonly T[], name: (entry: T) => string) =>
    list.toSorted((x, y) => drawn(seed, name(x)) - drawn(seed, name(y)));
  const leads = library.filter((each) => (topic ?? each.topic) === each.topic && (cause ?? each.id) === each.id);
  const companions = ranked(library, ({ id }) => `companion ${id}`);
  const wanted = DIFFICULTIES.indexOf(difficulty);
  const candidates = ranked(leads, ({ id }) => `lead ${id}`).flatMap((lead) =>
    ranked(
      formsOf(lead, seed).filter((drill) => (base ?? drill.base) === drill.base),
      (drill) => `form ${drill.base} ${drill.hasIncident}`,
    ),
  );
  const distance = (drill: Drill) => Math.abs(DIFFICULTIES.indexOf(difficultyOf(drill)) - wanted);
  const filledUp = (single: Drill) => {
    let drill = single;
    for (const next of companions) {
      if (DIFFICULTIES.indexOf(difficultyOf(drill)) >= wanted) break;
      if (canJoin(drill, next)) drill = { ...drill, causes: [...drill.causes, next] };
    }
    return drill;
  };
  const [drill] = candidates.map(filledUp).sort((x, y) => distance(x) - distance(y));
  if (!drill) throw new DrillError('no cause fits these options; quorate drill list shows the causes');
  return drill;
}

/** The drills that have only this cause: on each of its bases, with its incident and latent. */
export function formsOf(cause: Cause, seed: number): Drill[] {
  const { bases, incident, latent } = cause;
  const on = (listed: readonly BaseId[], hasIncident: boolean) =>
    listed.map((base): Drill => ({ seed, base, causes: [cause], hasIncident }));
  return [...on(incident ? (incident.bases ?? bases) : [], true), ...on(latent ? bases : [], false)];
}

/** A latent cause may join a drill if it neither changes the incident nor hides or shares another cause's failure. */
function canJoin({ base, causes, hasIncident }: Drill, next: Cause): boolean {
  if (!next.latent || !next.bases.includes(base) || causes.includes(next)) return false;
  const overlap = (some: Cause['breaks'] = [], others: Cause['breaks'] = []) =>
    some.some((each) => others.includes(each));
  if (hasIncident && overlap(next.breaks, causes[0].incident?.needs)) return false;
  return !causes.some(
    ({ breaks, needs }) => overlap(next.breaks, breaks) || overlap(next.breaks, needs) || overlap(next.needs, breaks),
  );
}
