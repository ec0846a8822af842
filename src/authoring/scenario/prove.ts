/** Grades a scenario's start, its repair, the blind recipes and its near misses, with the lab that students get. */

import { votersOf } from '../../analysis/stress/faults';
import { entryOf } from '../../kernel/records';
import { LabError } from '../../lab/format/problem';
import type { ScriptStep } from '../../simulation/scripts/script';
import { asTranslated, joined, type Translated } from '../../text/translated';
import type { World } from '../../world/world';
import { gradedNearMisses, tryNearMisses } from '../chooser/near-misses';
import { stepText } from '../script-text';
import { mayHaveDamage } from './files';
import { failureIn, labOf } from './grading';
import { lazyWay, recipesFor } from './lazy-ways';
import type { LazyWay, ProofProgress, Scenario, ScenarioProof } from './model';
import { subjectOf } from './subject';
import { LineError, repairOf } from './worlds';

type Tell = (progress: ProofProgress) => unknown;

const unproved = (failures: readonly Translated[]): ScenarioProof => ({
  holds: false,
  failures,
  loose: [],
  tried: 0,
});

async function proved(scenario: Scenario, tell: Tell): Promise<ScenarioProof> {
  const repair = await repairOf(scenario);
  const start = repair.states[0] as World;
  const lab = labOf(scenario, start);
  const subject = await subjectOf(repair);
  const misses = gradedNearMisses(repair, votersOf(subject.repaired));
  const recipes = mayHaveDamage(scenario) ? recipesFor(subject) : [];
  const of = recipes.length + misses.length + 2;

  await tell({ done: 0, of });
  const startFails = (await failureIn(lab, start)) !== null;

  await tell({ done: 1, of });
  const failure = await failureIn(lab, repair.end, repair.states);
  const repairPasses = failure === null;
  let proof: ScenarioProof = {
    ...unproved(failure ? [failure] : []),
    holds: startFails && repairPasses,
    startFails,
    repairPasses,
  };
  if (!proof.holds) return proof;

  const ways: LazyWay[] = [];
  for (const [index, recipe] of recipes.entries()) {
    await tell({ done: index + 2, of, proof });

    // The recipes build on each other, so the first cure is the one to tell.
    if (!recipe.weakens && ways.some(({ outcome }) => outcome === 'cures')) continue;

    const way = await lazyWay(lab, start, recipe);
    if (way) ways.push(way);
  }
  if (recipes.length > 0) {
    const holds = ways.every(({ outcome }) => outcome !== 'passes');
    const hasPcs = votersOf(subject.repaired).some((node) => entryOf(repair.end.machines, node)?.packages.pcs);
    proof = { ...proof, holds, lazy: { tried: recipes.length, ways }, ...(!hasPcs && { lacksPcs: true }) };
  }

  const lineAt = (at: number) => stepText(repair.steps[at] as ScriptStep);
  await tryNearMisses(repair, misses, {
    async isWorthTrying({ at }, done) {
      await tell({ done: recipes.length + done + 2, of, proof });
      return !proof.loose.some(({ line, instead }) => line === lineAt(at) && !instead);
    },
    async notices({ states, end }, { at, instead }) {
      const fails = (await failureIn(lab, end, states)) !== null;
      const loose = fails ? [] : [{ line: lineAt(at), ...(instead && { instead: stepText(instead) }) }];

      proof = { ...proof, loose: [...proof.loose, ...loose], tried: proof.tried + 1 };
      return fails;
    },
  });
  return proof;
}

export async function proveScenario(scenario: Scenario, tell: Tell = () => {}): Promise<ScenarioProof> {
  try {
    return await proved(scenario, tell);
  } catch (error) {
    if (error instanceof LineError)
      return unproved([joined(asTranslated(`${error.problem.line}:`), error.problem.message)]);
    if (error instanceof LabError) return unproved(error.problems.map(({ message }) => message));
    throw error;
  }
}
