import { askPlayback } from './ask';

/** Plays the test that has just run. With reduced motion, only a failure is shown, as a still. */
export async function playFinale(isPassed: boolean, showStage: () => void): Promise<void> {
  const isStill = matchMedia('(prefers-reduced-motion: reduce)').matches;
  if ((isStill && isPassed) || !(await askPlayback('finale'))) return;
  if (isStill) await askPlayback('skip');
  showStage();
}
