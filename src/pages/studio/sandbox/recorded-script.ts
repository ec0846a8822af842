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

/** An exercise does its own waiting between commands, and shows those that fail. */
export function notebookScript(lines: readonly ReplayedLine[]): string {
  const kept = lines.filter(({ remark }) => !remark || remark === 'differs' || remark === 'impossible');
  const hasFault = kept.some(({ fault }) => fault);

  return kept.map(({ step, wait }) => textOf({ step, wait: hasFault ? wait : 0 })).join('');
}
