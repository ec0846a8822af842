import type { LineMarks } from '../../../authoring/build/line-marks';
import { useNotebook } from './context';

/** Undefined while the marks are those of an earlier text. */
export const useLineMarks = (step: number): LineMarks | undefined =>
  useNotebook(({ stage, lineMarks }) => (stage === 'done' ? lineMarks[step] : undefined));
