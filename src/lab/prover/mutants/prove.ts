import type { World } from '../../../world/world';
import type { Lab } from '../../format/model';
import type { ProofLog } from '../finding';
import type { FindsSlip } from '../follow-hints';
import { aftermath } from '../play';
import { candidatesOf, type Played, sampleOf } from './index';
import type { MutantKind } from './mutant';
import { tryMutant } from './verdicts';

/** Tries the mutants of one kind, or a sample of them. */
export async function proveMutants(
  kind: MutantKind,
  lab: Lab,
  played: readonly Played[],
  log: ProofLog,
  {
    allMutants,
    seed = 1,
    findsSlip,
  }: { readonly allMutants?: boolean; readonly seed?: number; readonly findsSlip?: FindsSlip },
): Promise<void> {
  // The other kinds are chosen or judged by what runs in the end.
  const isTextual = kind === 'spelling' || kind === 'typo';
  const solutions: Played[] = [];
  for (const { script, states } of played)
    solutions.push({ script, states: isTextual ? states : states.with(-1, await aftermath(states.at(-1) as World)) });
  const candidates = candidatesOf(kind, lab, solutions);
  const chosen = allMutants ? candidates : sampleOf(candidates, seed);
  // A lab that tolerates all, or in which points alone decide, doesn't promise to notice every weakness.
  const isAdvice = kind === 'weakening' && !lab.exam.some(({ weaknesses, noWorse }) => weaknesses ?? noWorse);
  for (const candidate of chosen) {
    const finding = await tryMutant(kind, lab, candidate, findsSlip);
    if (isAdvice) log.advise(finding);
    else log.add(finding);
  }
  log.countMutants(chosen.length, candidates.length);
}
