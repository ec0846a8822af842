import type { StepResult } from '../../../authoring/build/run';
import type { Correction, Settings } from '../../../authoring/explicit/model';

/** Moves an exercise's first steps into its setup, and only shows them in the text. Nothing unless all have succeeded. */
export function asSetup({ before = '' }: Settings, results: readonly (StepResult | undefined)[]): Correction[] {
  const haveSucceeded = results.every((result) => result?.script && !['failed', 'refused'].includes(result.state));
  const steps = results.flatMap((result, index) => (result?.state === 'changed' ? index : []));
  if (!haveSucceeded || steps.length === 0) return [];

  const script = results.flatMap((result) => result?.script ?? []).join('\n');
  return [
    { kind: 'reading', steps, reading: { action: 'show' } },
    // Machines that were guessed again from the remaining steps could lack what these need.
    { kind: 'settings', settings: { before: `${before.trim()}\n\n${script}\n`.trimStart(), guessed: undefined } },
  ];
}
