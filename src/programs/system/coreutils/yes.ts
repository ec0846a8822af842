import type { Program } from '../../../shell/process';
import { withOptions } from '../../options';

export const yes: Program = (process) =>
  withOptions(process, [], async ({ operands }) => {
    const line = `${operands.join(' ') || 'y'}\n`;
    const block = line.repeat(Math.max(1, Math.floor(4096 / line.length)));
    for (;;) {
      await process.stdout.write(block);
      await process.sleep(1);
    }
  });
