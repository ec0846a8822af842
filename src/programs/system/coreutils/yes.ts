import type { Program } from '../../../shell/process';

export const yes: Program = async (process) => {
  const line = `${process.argv.slice(1).join(' ') || 'y'}\n`;
  const block = line.repeat(Math.max(1, Math.floor(4096 / line.length)));
  for (;;) {
    await process.stdout.write(block);
    await process.sleep(1);
  }
};
