import { weakMemoize } from '../kernel/memoize';
import type { BaseId } from './bases';
import type { Cause, TicketSymptom } from './cause';
import { type Drill, DrillError, difficultyOf, symptomOf } from './drill';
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

/** Few causes have these symptoms, so each of their drills takes part in the draw several times. */
const LOTS: Partial<Record<TicketSymptom | 'none', number>> = { restart: 5, duplicate: 3, degraded: 2 };
/** A latent cause that can join more drills than this is on offer for fewer seeds, or it would turn up again and again. */
const JOINABLE_MAX = 7;

/** How many drills each cause can join. That is the same for every seed. */
const joinableCounts = weakMemoize((library: readonly Cause[]) => {
  const drills = library.flatMap((lead) => formsOf(lead, 0));
  return new Map(library.map((next) => [next, drills.filter((drill) => canJoin(drill, next)).length]));
});

/**
 * Draws a drill. Candidates are ranked by a hash of the seed and their own name, so the order of the library doesn't
 * matter. A topic without a drill of the wanted difficulty gives the nearest one. Throws DrillError.
 */
export function chooseDrill(library: readonly Cause[], wish: Wish): Drill {
  const { seed, topic, cause, base } = wish;
  const difficulty = wish.difficulty ?? (DIFFICULTIES[drawn(seed, 'difficulty') % DIFFICULTIES.length] as Difficulty);
  const wanted = DIFFICULTIES.indexOf(difficulty);
  const ranked = <T>(list: readonly T[], rank: (entry: T) => number) =>
    list
      .map((entry) => ({ entry, rank: rank(entry) }))
      .sort((x, y) => x.rank - y.rank)
      .map(({ entry }) => entry);
  const bestLot = (drill: Drill) => {
    const name = `${drill.causes[0].id} ${drill.hasIncident}`;
    return Math.min(
      ...Array.from({ length: LOTS[symptomOf(drill)] ?? 1 }, (_, at) => drawn(seed, `lot ${at} ${name}`)),
    );
  };
  const forms = library
    .filter((each) => (topic ?? each.topic) === each.topic && (cause ?? each.id) === each.id)
    .flatMap((lead) => formsOf(lead, seed))
    .filter((drill) => (base ?? drill.base) === drill.base);
  // The forms of a cause share their lots, so a cause that fits many bases isn't drawn more often.
  const candidates = ranked(
    ranked(forms, (drill) => drawn(seed, `base ${drill.base}`)),
    bestLot,
  );
  const companions = ranked(library, ({ id }) => drawn(seed, `companion ${id}`));
  const joinable = joinableCounts(library);
  const offered = companions.filter(
    (next) => drawn(seed, `offer ${next.id}`) % (joinable.get(next) || 1) < JOINABLE_MAX,
  );
  const filledFrom = (pool: readonly Cause[]) => (single: Drill) => {
    let drill = single;
    for (const next of pool) {
      if (DIFFICULTIES.indexOf(difficultyOf(drill)) >= wanted) break;
      if (canJoin(drill, next)) drill = { ...drill, causes: [...drill.causes, next] };
    }
    return drill;
  };
  const [drill] = ranked([...candidates.map(filledFrom(offered)), ...candidates.map(filledFrom(companions))], (each) =>
    Math.abs(DIFFICULTIES.indexOf(difficultyOf(each)) - wanted),
  );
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
export function canJoin({ base, causes, hasIncident }: Drill, next: Cause): boolean {
  if (!next.latent || !next.bases.includes(base) || causes.includes(next)) return false;
  const overlap = (some: Cause['breaks'] = [], others: Cause['breaks'] = []) =>
    some.some((each) => others.includes(each));
  if (hasIncident && overlap(next.breaks, causes[0].incident?.needs)) return false;
  return !causes.some(
    ({ breaks, needs }) => overlap(next.breaks, breaks) || overlap(next.breaks, needs) || overlap(next.needs, breaks),
  );
}
