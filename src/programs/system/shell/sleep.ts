import { gnuDuration } from '../../../machine/duration';
import { readQuantity } from '../../../machine/quantity';
import type { Process, Program } from '../../../shell/process';

/** Longest wait that a timer takes at a time. */
const STEP = 1_000_000_000;

async function sleepFor(process: Process, ms: number): Promise<void> {
  for (let left = ms; left > 0; left -= STEP) await process.sleep(Math.min(left, STEP));
}

export const sleep: Program = async (process) => {
  const operands = process.argv.slice(1);
  if (operands.length === 0) {
    await process.stderr.write("sleep: missing operand\nTry 'sleep --help' for more information.\n");
    return 1;
  }
  let total = 0;
  for (const operand of operands) {
    const ms = readQuantity(operand, gnuDuration);
    if (ms === undefined) {
      const text =
        operand.startsWith('-') && operand !== '-'
          ? `sleep: invalid option -- '${operand[1]}'\n`
          : `sleep: invalid time interval ‘${operand}’\n`;
      await process.stderr.write(`${text}Try 'sleep --help' for more information.\n`);
      return 1;
    }
    total += ms;
  }
  await sleepFor(process, total);
  return 0;
};
