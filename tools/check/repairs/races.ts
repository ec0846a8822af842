/** What a fault leads to can depend on which monitor notices it first, and so on the second at which the work has ended. */
import { baselineOf } from '../../../src/analysis/stress/baseline';
import type { Regression } from '../../../src/analysis/stress/compare';
import { runScenario } from '../../../src/analysis/stress/run';
import { Sandbox } from '../../../src/simulation/scripts/sandbox';
import type { World } from '../../../src/world/world';

/** Most monitors run every 10 or 20 seconds. */
const DELAYS_MS = [5_000, 10_000, 15_000];

/** Whether the model solution has all the findings of a regression too, if its faults come a little later. */
export async function isRaceOf(solved: World, { result }: Regression): Promise<boolean> {
  if (!result?.findings.length) return false;

  for (const delay of DELAYS_MS) {
    const sandbox = new Sandbox(solved);
    await sandbox.wait(delay);

    const baseline = await baselineOf(sandbox.world);
    const { findings } = await runScenario(baseline, { id: result.id, faults: result.faults }, { explain: false });
    if (result.findings.every(({ text }) => findings.some((each) => each.text.en === text.en))) return true;
  }
  return false;
}
