import { useEffect, useMemo } from 'react';
import { withTests } from '../../../authoring/scenario/edit';
import { filesOf } from '../../../authoring/scenario/files';
import type { Comparison, Scenario } from '../../../authoring/scenario/model';
import { withFormatOf } from '../../../authoring/stated-format';
import { updateFiles, useDraft } from '../drafts/draft';
import { changeSteps } from './step-actions';
import { changesFor } from './written-files';

/** Writes the lab's files as soon as the clusters are compared. Returns the scenario with its tests. */
export function useLab(
  scenario: Scenario,
  comparison: Comparison | undefined,
  isAsOpened: boolean,
): Scenario | undefined {
  const complete = useMemo(() => comparison && withTests(scenario, comparison.rows), [scenario, comparison]);

  useEffect(() => {
    const { steps, files } = useDraft.getState();
    if (!complete || !steps || isAsOpened) return;

    const written = withFormatOf(files, filesOf(complete));
    if (JSON.stringify(written) === JSON.stringify(steps.written)) return;

    updateFiles(changesFor(steps.written, files, written));
    changeSteps(() => ({ written }));
  }, [complete, isAsOpened]);

  return complete;
}
