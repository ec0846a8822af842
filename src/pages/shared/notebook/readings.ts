import { editedFile } from '../../../authoring/build/command';
import type { StepResult } from '../../../authoring/build/run';
import { ACTIONS, type Correction, type ExerciseStep, type Reading } from '../../../authoring/explicit/model';
import type { NotebookState } from './session';

/** A sentence, or a block without a file's path, has nothing to play. */
export const isPlayable = ({ form, language, reading }: ExerciseStep): boolean =>
  form !== 'sentence' && (language === 'sh' || reading.file !== undefined);

export function actionsFor(step: ExerciseStep): Reading['action'][] {
  const usual = step.reading.file || !isPlayable(step) ? ['run', 'show'] : ['run', 'show', 'fails'];
  return ACTIONS.filter((each) => each === step.reading.action || usual.includes(each));
}

/** It opens an editor, and no step says what is done there. */
export function lacksEdit({ text, reading }: ExerciseStep, result?: StepResult): boolean {
  const isLeftOut = reading.action === 'show' && reading.doubts.includes('run');
  return editedFile(text) !== undefined && (isLeftOut || result?.state === 'failed');
}

/** A step's own machines, or else those of the last step before it that has any. */
export function machinesAt({ exercise, machines }: NotebookState, index: number): readonly string[] {
  const placed = exercise?.steps.findLast((step) => step.index <= index && step.reading.machines.length > 0);
  return placed?.reading.machines ?? (exercise?.settings.nodes ?? machines).slice(0, 1);
}

/** Where a step failed, or else where it runs. */
export function machineToInspect(state: NotebookState, index: number): string {
  const failed = state.results[index]?.outputs.find(({ status }) => status !== 0);
  return failed?.machine ?? machinesAt(state, index)[0] ?? '';
}

export const readAs = ({ index }: ExerciseStep, reading: Partial<Reading>): Correction => ({
  kind: 'reading',
  steps: [index],
  reading,
});
