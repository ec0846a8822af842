import { askPlayback } from './ask';

export const prefersStills = (): boolean => matchMedia('(prefers-reduced-motion: reduce)').matches;

/** Plays the test that has just run, and resolves when its verdict is due. With reduced motion, only a failure is shown, as a still. */
export async function playFinale(isPassed: boolean, showStage: () => void): Promise<void> {
  const isStill = prefersStills();
  // Stored first, so that a reload during the playback keeps them.
  if (isPassed) await askPlayback('downtimes');
  if ((isStill && isPassed) || !(await askPlayback('finale'))) return;
  if (isStill) await askPlayback('skip');
  showStage();
  await askPlayback('ended');
}
