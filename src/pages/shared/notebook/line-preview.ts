import type { StepLine } from './StepLines';

const FIRST_LINES = 3;

/** The first lines and the unchecked ones. An ellipsis stands for each run of others. */
export function previewOf(lines: readonly StepLine[]): readonly StepLine[] {
  if (lines.length <= FIRST_LINES + 1) return lines;

  const isShown = (at: number) => at < FIRST_LINES || lines[at]?.mark === 'unchecked';
  return lines.flatMap((line, at) => {
    if (isShown(at)) return line;
    return isShown(at - 1) ? { text: '…' } : [];
  });
}
