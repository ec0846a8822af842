import { gnuDuration } from '../../../machine/duration';
import { readQuantity } from '../../../machine/quantity';
import type { Process, Program } from '../../../shell/process';
import { withOptions } from '../../options';

/** Longest wait that a timer takes at a time. */
const STEP = 1_000_000_000;

async function sleepFor(process: Process, ms: number): Promise<void> {
  for (let left = ms; left > 0; left -= STEP) await process.sleep(Math.min(left, STEP));
}

export const sleep: Program = (process) =>
  withOptions(process, [], async ({ operands }) => {
    if (operands.length === 0) {
      await process.stderr.write("sleep: missing operand\nTry 'sleep --help' for more information.\n");
      return 1;
    }
    let total = 0;
    for (const operand of operands) {
      const ms = readQuantity(operand, gnuDuration);
      if (ms === undefined) {
        await process.stderr.write(
          `sleep: invalid time interval ‘${operand}’\nTry 'sleep --help' for more information.\n`,
        );
        return 1;
      }
      total += ms;
    }
    await sleepFor(process, total);
    return 0;
  });
