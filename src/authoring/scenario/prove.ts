/** Grades a scenario's start, its repair, and each variant of the repair, with the lab that students get. */
import { votersOf } from '../../analysis/stress/faults';
import { LabError } from '../../lab/format/problem';
import { changedEffect } from '../../lab/prover/mutants/effects';
import type { ScriptStep } from '../../simulation/scripts/script';
import { asTranslated, joined, type Translated } from '../../text/translated';
import type { World } from '../../world/world';
import { stepText } from '../script-text';
import { failureIn, labOf } from './grading';
import type { ProofProgress, Scenario, ScenarioProof } from './model';
import { subjectOf } from './subject';
import { playVariant, variantsOf } from './variants';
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
  const variants = variantsOf(repair, votersOf((await subjectOf(repair)).repaired));
  const of = variants.length + 2;

  await tell({ done: 0, of });
  const startFails = (await failureIn(lab, start)) !== null;

  await tell({ done: 1, of });
  const failure = await failureIn(lab, repair.end, repair.states);
  const repairPasses = failure === null;
  let proof = { ...unproved(failure ? [failure] : []), holds: startFails && repairPasses, startFails, repairPasses };
  if (!proof.holds) return proof;

  for (const [index, variant] of variants.entries()) {
    await tell({ done: index + 2, of, proof });

    // Of a line that can be left out, the parts need no trying.
    const line = stepText(repair.steps[variant.at] as ScriptStep);
    if (proof.loose.some((each) => each.line === line && !each.instead)) continue;

    // An option that only spells out its default is no part of the repair.
    const { states, end } = await playVariant(repair, variant);
    if (variant.dropsOption && changedEffect(repair.end, end) === undefined) continue;

    const passes = (await failureIn(lab, end, states)) === null;
    const loose = passes ? [{ line, ...(variant.instead && { instead: stepText(variant.instead) }) }] : [];
    proof = { ...proof, loose: [...proof.loose, ...loose], tried: proof.tried + 1 };
  }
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
