/** Writes the replayed lines of a recording as a script. */
import { stepText } from '../../../authoring/script-text';
import type { ReplayedLine } from './replay';

function textOf({ step, wait, fails }: ReplayedLine): string {
  // A lab's set-up stops at a command that fails.
  const command = fails ? step.command.replace(/$/m, ' || true') : step.command;
  return `${wait ? `wait# ${wait}\n` : ''}${stepText({ ...step, command })}\n`;
}

export const scenarioScript = (lines: readonly ReplayedLine[]): string =>
  lines
    .filter(({ remark }) => !remark)
    .map(textOf)
    .join('');
