import type { Cause } from './cause';
import { formsOf } from './choose';
import type { Drill } from './drill';
import { drawn } from './site';

/**
 * A drill's code is its seed and a hash for each cause, such as `4711-k3f9a2x81bqe`. It names the causes instead of drawing
 * them again, so it means the same drill when the library has grown. The hashes keep it from giving them away.
 */

const HASH_LENGTH = 6;
export const LAB_PREFIX = 'drill-';

/** Editions 6 and 7 each salted the first hash anew. A code is its lab's id, so an old link keeps its spelling. */
const SALTS = new Map([
  [7, ['12']],
  [6, ['11']],
  [1, []],
]);

const hashOf = (seed: number, name: string) =>
  (drawn(seed, `code ${name}`) % 36 ** HASH_LENGTH).toString(36).padStart(HASH_LENGTH, '0');

const leadHash = ({ seed, base, causes, hasIncident, codeEdition = 7, isPlain }: Drill) =>
  hashOf(
    seed,
    [causes[0].id, base, hasIncident, SALTS.get(codeEdition) ?? [], isPlain ? 'plain' : []].flat().join(' '),
  );

/** Plain drills come last, so that none can take the code of a released drill. */
function variantsOf(forms: readonly Drill[]): Drill[] {
  const spelled = forms.flatMap((drill) => [...SALTS.keys()].map((codeEdition) => ({ ...drill, codeEdition })));
  return [...spelled, ...spelled.map((drill): Drill => ({ ...drill, isPlain: true }))];
}

export function codeOf(drill: Drill): string {
  const { seed, causes } = drill;
  return `${seed}-${[leadHash(drill), ...causes.slice(1).map(({ id }) => hashOf(seed, id))].join('')}`;
}

export const labIdOfDrill = (drill: Drill): string => LAB_PREFIX + codeOf(drill);

/** Null if the code is damaged, or names a cause that the library lacks. */
export function drillOfCode(library: readonly Cause[], code: string): Drill | null {
  const [, digits, letters = ''] = /^(\d{1,10})-((?:[a-z0-9]{6}){1,3})$/.exec(code) ?? [];
  if (digits === undefined) return null;
  const seed = Number(digits);
  const [first, ...others] = letters.match(/.{6}/g) ?? [];
  const forms = library.flatMap((cause) => formsOf(cause, seed));
  const single = variantsOf(forms).find((drill) => leadHash(drill) === first);
  const companions = others.flatMap((hash) => library.find(({ id }) => hashOf(seed, id) === hash) ?? []);
  return single && companions.length === others.length
    ? { ...single, causes: [...single.causes, ...companions] }
    : null;
}
