import { expect, test } from 'vitest';
import { newScenario, practiceCluster, withTests } from '../../../authoring/scenario/edit';
import { filesOf } from '../../../authoring/scenario/files';
import type { LabFiles } from '../../../lab/format/files';
import { reopenedSteps } from './reopened-steps';
import { changesFor } from './written-files';

const scenario = withTests({ ...newScenario('zip', practiceCluster('pair')), repair: 'node1# true\n' }, []);
const saved = filesOf(scenario);
const next = filesOf({ ...scenario, tests: scenario.tests.replace('cluster', 'other') });

const changesAfterOpening = (files: LabFiles) => changesFor(reopenedSteps(files)?.written ?? {}, files, next);

test('the steps go on writing the files of a zip', () => {
  expect(changesAfterOpening(saved)).toEqual(next);
});

test('they leave tests alone that were edited by hand', () => {
  const edited = { ...saved, 'lab.yaml': `${saved['lab.yaml']}minutes: 30\n` };

  expect(changesAfterOpening(edited)).toEqual({});
});
