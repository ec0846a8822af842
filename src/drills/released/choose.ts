import type { Cause } from '../cause';
import { canJoin, formsOf, type Wish } from '../choose';
import { type Drill, DrillError, difficultyOf } from '../drill';
import { drawn } from '../site';
import { DIFFICULTIES, type Difficulty } from '../topics';

/** Draws a drill as the sets of edition 1 do. Throws DrillError. */
export function chooseReleasedDrill(library: readonly Cause[], wish: Omit<Wish, 'cause' | 'base'>): Drill {
  const { seed, topic } = wish;
  const difficulty = wish.difficulty ?? (DIFFICULTIES[drawn(seed, 'difficulty') % DIFFICULTIES.length] as Difficulty);
  const ranked = <T>(list: readonly T[], name: (entry: T) => string) =>
    list.toSorted((x, y) => drawn(seed, name(x)) - drawn(seed, name(y)));
  const leads = library.filter((each) => (topic ?? each.topic) === each.topic);
  const companions = ranked(library, ({ id }) => `companion ${id}`);
  const wanted = DIFFICULTIES.indexOf(difficulty);
  const candidates = ranked(leads, ({ id }) => `lead ${id}`).flatMap((lead) =>
    ranked(formsOf(lead, seed), (drill) => `form ${drill.base} ${drill.hasIncident}`),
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
