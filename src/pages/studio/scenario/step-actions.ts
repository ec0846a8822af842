/** Changes to the steps of the open draft. Each is saved at once. */
import { create } from 'zustand';
import type { Part, Scenario } from '../../../authoring/scenario/model';
import { updateSteps, useDraft } from '../drafts/draft';
import { closeErrorNotice } from '../notices';
import type { RecordedStep } from '../sandbox/recorder';
import { isBefore, type ScenarioSteps, type StepName } from './steps';

export function changeSteps(change: (steps: ScenarioSteps) => Partial<ScenarioSteps>): void {
  const { steps } = useDraft.getState();
  if (steps) updateSteps({ ...steps, ...change(steps) });
}

export const changeScenario = (change: (scenario: Scenario) => Scenario): void =>
  changeSteps(({ scenario }) => ({ scenario: change(scenario) }));

export function openStep(step: StepName): void {
  closeErrorNotice();
  changeSteps(({ reached }) => ({ step, reached: isBefore(reached, step) ? step : reached }));
}

export const setRecording = (part: Part, recording: readonly RecordedStep[]): void =>
  changeSteps(({ recordings }) => ({ recordings: { ...recordings, [part]: recording } }));

/** Counts how often the cluster in the terminals has had to be built again from the recorded lines. */
export const useRebuilds = create<number>()(() => 0);

export const rebuildCluster = (): void => useRebuilds.setState((count) => count + 1, true);

export function editRecording(part: Part, edit: (recording: readonly RecordedStep[]) => readonly RecordedStep[]): void {
  setRecording(part, edit(useDraft.getState().steps?.recordings[part] ?? []));
  rebuildCluster();
}
