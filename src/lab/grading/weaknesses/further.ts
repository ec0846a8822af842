/** Compares a world's weaknesses with those of others, such as the model solution's. It plays no failover, so it is quick. */
import { baselineOf } from '../../../analysis/stress/baseline';
import { weakMemoize } from '../../../kernel/memoize';
import type { World } from '../../../world/world';
import { cautionText, weakeningCautions } from '../../effects/cautions';
import type { CautionId } from '../../effects/cautions/messages';
import type { WeaknessId } from '../../format/weakness-ids';
import { unwatched } from '../invariants';
import { missingSafeguards } from './safeguards';
import { brokenRules, QUICK_SEARCHES } from './searches';
import { addedSince, type Weakness } from './weakness';

export type FurtherWeakness = Omit<Weakness, 'id'> & { readonly id: WeaknessId | CautionId };

const examine = weakMemoize(async (world: World) => {
  const baseline = await baselineOf(unwatched(world));
  const weaknesses = await missingSafeguards(baseline.world);
  for (const search of [brokenRules, ...QUICK_SEARCHES]) weaknesses.push(...(await search(baseline, () => true)));

  return { settled: baseline.world, weaknesses };
});

/** Those that a lab's `tolerated` can name, and that none of the `references` has. */
export async function addedWeaknesses(world: World, references: readonly World[]): Promise<Weakness[]> {
  const { settled, weaknesses } = await examine(world);

  let added = weaknesses;
  for (const reference of references) {
    if (added.length === 0) break;
    const known = await examine(reference);
    added = addedSince(known.settled, known.weaknesses, settled, added);
  }
  return added;
}

/** The weaknesses and weakening cautions of `world` that none of the `references` has, whatever a lab tolerates. */
export async function furtherWeaknesses(world: World, ...references: readonly World[]): Promise<FurtherWeakness[]> {
  const known = references.flatMap(weakeningCautions);
  const cautions = weakeningCautions(world).flatMap(({ id, names: all }) => {
    const names = all.filter((name) => !known.some((each) => each.id === id && each.names.includes(name)));
    return names.length > 0 ? { id, text: cautionText({ id, names }) } : [];
  });

  return [...(await addedWeaknesses(world, references)), ...cautions];
}
