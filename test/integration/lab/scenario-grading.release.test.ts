import { describe, expect, it } from 'vitest';
import { compareScenario } from '../../../src/authoring/scenario/compare';
import { newScenario, practiceCluster, withDemandToggled, withTests } from '../../../src/authoring/scenario/edit';
import { filesOf } from '../../../src/authoring/scenario/files';
import { failureIn, labOf } from '../../../src/authoring/scenario/grading';
import { repairOf, worldOf } from '../../../src/authoring/scenario/worlds';
import { problemsOf } from '../../../src/lab/format/read-lab';
import { SCENARIO_CASES } from './scenario-cases';

describe('the tests that a scenario gets by default', () => {
  it.each(SCENARIO_CASES)(
    'tell right repairs from wrong ones: $name',
    async ({ cluster, damage, repair, ticked, right, wrong }) => {
      let scenario = { ...newScenario('case', practiceCluster(cluster)), damage, repair };
      const { rows } = await compareScenario(scenario);
      for (const row of rows)
        for (const { id } of row.demands) if (ticked?.test(id)) scenario = withDemandToggled(scenario, row, id);

      const tested = withTests(scenario, rows);
      expect(problemsOf(filesOf(tested))).toEqual([]);

      const lab = labOf(tested, await worldOf(tested, 'broken'));

      const failureOf = async (attempt: string) => {
        const { end, problems } = await repairOf({ ...tested, repair: attempt });
        expect(problems).toEqual([]);
        return failureIn(lab, end);
      };

      for (const attempt of [repair, ...right]) expect(await failureOf(attempt), attempt).toBeNull();
      for (const attempt of ['', ...wrong]) expect(await failureOf(attempt), attempt).not.toBeNull();
    },
    300_000,
  );
});
