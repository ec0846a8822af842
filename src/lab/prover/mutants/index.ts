import { clustersOf } from '../../../analysis/facts/clusters';
import { hashText } from '../../../network/addresses';
import type { ScriptStep } from '../../../simulation/scripts/script';
import type { World } from '../../../world/world';
import { walk } from '../../../xml/walk';
import type { Lab, Script } from '../../format/model';
import { precautionOf } from '../../format/precaution';
import { promisesHints } from '../follow-hints';
import { isUnchecked } from '../unchecked';
import { harms } from './harms';
import { renamedIds } from './ids';
import type { Mutant, MutantKind } from './mutant';
import { droppedOptions } from './options';
import { regroupings } from './regroupings';
import { respellings } from './spellings';
import { typos } from './typos';
import { variants } from './variants';
import { weakenings } from './weakenings';

/** How many mutants of each kind a lab's proof tries by default. */
const SAMPLE_SIZE = 2;

/** A solution that passes, with the worlds before each step and the settled one after the last. */
export interface Played {
  readonly script: Script;
  readonly states: readonly World[];
}

export interface Candidate extends Played {
  readonly mutant: Mutant;
}

const idsIn = (world: World) =>
  new Set(clustersOf(world).flatMap(({ cib }) => [...walk(cib)].flatMap(({ attributes }) => attributes.id ?? [])));

function generate(kind: MutantKind, lab: Lab, { script: { steps }, states }: Played): Mutant[] {
  const [start, solved] = [states[0], states.at(-1)] as [World, World];
  switch (kind) {
    case 'spelling':
      return [...renamedIds(lab, steps, idsIn(start)), ...respellings(steps)];
    case 'harm':
      return harms(lab, steps, solved);
    case 'typo':
      return promisesHints(lab) ? typos(steps) : [];
    case 'variant':
      return [...variants(steps, solved), ...regroupings(lab, steps, solved, idsIn(start))];
    case 'option':
      return droppedOptions(steps);
    case 'weakening':
      return weakenings(steps, solved);
  }
}

/** All mutants of a kind, except those that the lab exempts. */
export function candidatesOf(kind: MutantKind, lab: Lab, solutions: readonly Played[]): Candidate[] {
  // A step that may be left out may also be spoilt.
  const isFree = ({ file }: Script, step?: ScriptStep) =>
    (kind === 'harm' || kind === 'option') && step && (isUnchecked(lab, step) || precautionOf(lab, file, step));
  return solutions.flatMap((played) =>
    generate(kind, lab, played)
      .filter(({ at }) => !isFree(played.script, played.script.steps[at]))
      .filter(({ change }) => !lab.exempt.some((text) => change.includes(text)))
      .map((mutant) => ({ ...played, mutant })),
  );
}

/** Each is ranked by its own change, so editing one line of a solution doesn't draw a whole new sample. */
export function sampleOf(candidates: readonly Candidate[], seed: number): Candidate[] {
  const rank = ({ mutant }: Candidate) => hashText(`${seed} ${mutant.change}`);
  const drawn = candidates.toSorted((one, other) => rank(one) - rank(other)).slice(0, SAMPLE_SIZE);
  return candidates.filter((candidate) => drawn.includes(candidate));
}
