import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Baseline, baselineOf } from '../../src/analysis/stress/baseline';
import { labCatalogue } from '../../src/cli/labs';
import type { LabPromise } from '../../src/lab/format/model';
import { studentSeed } from '../../src/lab/format/variables';
import { unwatched } from '../../src/lab/grading/invariants';
import { judgePromise } from '../../src/lab/grading/promises';
import { holdersOf, leaderOf, servicesOf } from '../../src/lab/grading/promises/services';
import { afterMove, afterRestart, possibleHolders } from '../../src/lab/grading/promises/situations';
import { settle } from '../../src/lab/grading/settle';
import { play } from '../../src/lab/prover/play';
import { labWorld } from '../../src/lab/worlds/lab-world';
import { labIds } from '../../tools/lab-ids';

const course = labCatalogue();
const labs = await Promise.all(labIds().map((id) => course.lab(id)));

/** Gives the holder's role to a spare node. A cluster without such roles stays as it is. */
async function swapRoles(start: Baseline, promise: LabPromise, draw: number): Promise<Baseline> {
  const service = leaderOf(servicesOf(promise, start));
  if (!service) return start;

  const spares = possibleHolders(start, service).filter((machine) => !holdersOf(start, service).includes(machine));
  const spare = spares[draw % spares.length];
  const moved = spare === undefined ? null : await afterMove(start, service, spare);
  return moved?.baseline ?? start;
}

const reboot = async (start: Baseline) => (await afterRestart(start)).baseline;

/** A draw tries one kind of fault, which keeps the run over all labs short. */
const byKind = (promise: LabPromise): LabPromise[] => [
  ...promise.under.map((kind) => ({ ...promise, under: [kind], underBoth: undefined })),
  ...(promise.underBoth ? [{ ...promise, under: [] }] : []),
];

for (const lab of labs) {
  const promises = lab.exam.flatMap(({ promise }) => (promise ? byKind(promise) : []));
  if (promises.length === 0) continue;

  test(`the solution of ${lab.id} keeps its promises after a role swap and a reboot`, {
    timeout: 900_000,
  }, async () => {
    const states = await play(lab, await labWorld(lab, 1, (id) => course.lab(id)), lab.solutions[0]!.steps);
    const solved = await baselineOf(unwatched(await settle(lab, states.at(-1)!)));
    const orders = fc.shuffledSubarray([swapRoles, reboot], { minLength: 2 });

    const property = fc.property(fc.constantFrom(...promises), orders, fc.nat(), async (promise, changes, draw) => {
      let changed = solved;
      for (const change of changes) changed = await change(changed, promise, draw);
      const { isWorse, detail } = await judgePromise(promise, changed.world, false);
      expect(isWorse, detail.en).toBe(false);
    });
    await fc.assert(property, { seed: studentSeed(lab.id), numRuns: 1, plugins: [fc.unbiased()], endOnFailure: true });
  });
}
